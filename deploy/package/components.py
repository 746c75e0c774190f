"""Lists what Laurel is made of: its Swift packages, Swift's runtime, and the Debian packages that have the given files.

    components.py notices FILE…    their licences, as text
    components.py spdx FILE…       a bill of materials in SPDX 2.3
"""

import json
import os
import re
import subprocess
import sys
import time
import uuid
from dataclasses import dataclass
from pathlib import Path
from urllib.parse import quote

SCRATCH = Path(".build-package")


@dataclass
class Component:
    name: str
    version: str
    # A package URL, by which scanners look up known vulnerabilities.
    purl: str
    licences: list[Path]


def output(*command: str | Path) -> str:
    return subprocess.check_output(command, text=True).strip()


def compiled() -> list[Component]:
    version = output(SCRATCH / "release/laureld", "--version").split()[0]
    target = json.loads(output("swiftc", "-print-target-info"))
    swift = re.findall(r"version (\S+)", target["compilerVersion"])[0]
    licence = Path(target["paths"]["runtimeResourcePath"], "../../share/swift/LICENSE.txt")
    components = [
        Component("laurel", version, f"pkg:generic/laurel@{version}", [Path("LICENSE")]),
        Component("swift", swift, f"pkg:github/swiftlang/swift@swift-{swift}-RELEASE", [licence]),
    ]
    for package in json.loads((SCRATCH / "workspace-state.json").read_text())["object"]["dependencies"]:
        version = package["state"]["checkoutState"]["version"]
        place = package["packageRef"]["location"].removeprefix("https://").removesuffix(".git")
        folder = SCRATCH / "checkouts" / package["subpath"]
        licences = sorted([*folder.glob("LICENSE*"), *folder.glob("NOTICE*")])
        components.append(Component(package["subpath"], version, f"pkg:swift/{place}@{version}", licences))
    return components


def of_debian(files: list[str]) -> list[Component]:
    if not files:
        return []
    # A package may list a file below /lib or below /usr/lib.
    patterns = ["*" + os.path.realpath(file).removeprefix("/usr") for file in files]
    names = sorted({line.split(": ")[0] for line in output("dpkg-query", "--search", *patterns).splitlines()})
    rows = output("dpkg-query", "--show", "--showformat=${Package} ${Version} ${Architecture} ${source:Package}\n", *names)
    release = Path("/etc/debian_version").read_text().strip().split(".")[0]
    return [
        Component(
            name, version, f"pkg:deb/debian/{quote(name)}@{quote(version)}?arch={kind}&distro=debian-{release}&upstream={source}",
            list(Path("/usr/share/doc", name).glob("copyright")))
        for name, version, kind, source in map(str.split, rows.splitlines())
    ]


def notices(components: list[Component]) -> str:
    return "\n".join(
        f"==== {each.name} {each.version}, {each.purl}\n\n" + "\n".join(file.read_text(errors="replace") for file in each.licences)
        for each in components)


def spdx(components: list[Component]) -> str:
    ids = ["SPDXRef-" + re.sub("[^A-Za-z0-9.]", "-", each.name) for each in components]
    created = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(int(os.environ["SOURCE_DATE_EPOCH"])))
    unique = uuid.uuid5(uuid.NAMESPACE_URL, created + " ".join(each.purl for each in components))
    links = [("SPDXRef-DOCUMENT", "DESCRIBES", ids[0])] + [(ids[0], "DEPENDS_ON", other) for other in ids[1:]]
    return json.dumps({
        "spdxVersion": "SPDX-2.3", "dataLicense": "CC0-1.0", "SPDXID": "SPDXRef-DOCUMENT", "name": f"laurel-{components[0].version}",
        "documentNamespace": f"https://spdx.org/spdxdocs/laurel-{unique}",
        "creationInfo": {"created": created, "creators": ["Tool: laurel-components"]},
        "packages": [
            {
                "SPDXID": name, "name": each.name, "versionInfo": each.version, "downloadLocation": "NOASSERTION", "filesAnalyzed": False,
                "externalRefs": [{"referenceCategory": "PACKAGE-MANAGER", "referenceType": "purl", "referenceLocator": each.purl}],
            }
            for name, each in zip(ids, components)
        ],
        "relationships": [{"spdxElementId": one, "relationshipType": kind, "relatedSpdxElement": other} for one, kind, other in links],
    }, indent=1)


if __name__ == "__main__":
    print({"notices": notices, "spdx": spdx}[sys.argv[1]](compiled() + of_debian(sys.argv[2:])))
