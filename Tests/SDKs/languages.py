"""The SDKs as users have them: installed from their packages, outside the repository.

Packing and publishing need no node, so this module works without Tests/Harness.
"""

import atexit
import re
import shutil
import subprocess
import sys
import tempfile
import textwrap
from functools import cache
from pathlib import Path
from typing import Any

Command = list[str | Path]
REPOSITORY = Path(__file__).resolve().parents[2]
DRIVERS = Path(__file__).resolve().parent / "drivers"
SHUTDOWN = DRIVERS / "Shutdown.cs"
SDKS = ["javascript", "python", "csharp", "swift"]
NPM = ["npm", "install", "--offline", "--no-audit", "--no-fund", "--no-update-notifier", "--prefix", "."]
PIP = [sys.executable, "-m", "pip", "install", "--no-index", "--no-build-isolation", "--target", "."]
MCS = ["mcs", "-warnaserror", "-warn:4"]
UNITY = ["-define:UNITY_5_3_OR_NEWER", "-r:UnityEngine.dll"]
MONO_LIBRARIES = ["Mono.Security", "System", "System.Configuration", "System.Net.Http"]
# Shared by the suites that run C#.
MONO_CACHE = REPOSITORY / ".build-clients/mono"
# Otherwise each process optimises the WebAssembly of its HTTP parser.
NODE = ["node", "--liftoff-only"]
WORK = Path(tempfile.mkdtemp(prefix="laurel-sdks-"))
atexit.register(shutil.rmtree, WORK)
# Indexing and compiling the system's modules would be most of each project's first build.
MODULE_CACHE = str((REPOSITORY / ".build-clients/swift-modules").resolve())
SWIFT_OPTIONS = [
    "--disable-index-store", "-debug-info-format", "none", "-Xswiftc", "-module-cache-path", "-Xswiftc", MODULE_CACHE,
    # Unoptimised, with assertions, and with one compiler for each module. A debug build starts three, which repeat each other's work.
    "-c", "release", "-Xswiftc", "-Onone", "-Xswiftc", "-no-emit-module-separately-wmo"]
DONE = "The example has ended."
# For each language, a loop over the lines of the input and a branch in it.
EXAMPLE_LOOPS = {
    "bash": ('while read -r example; do\n%secho "%s"\ndone\n', 'if [ "$example" = %d ]; then\n%s\nfi\n'),
    "javascript": ("for await (const example of (await import('node:readline')).createInterface(process.stdin)) {\n%sconsole.log('%s')\n}",
                   "if (example == %d) {\n%s\n}\n"),
    "python": ('for example in __import__("sys").stdin:\n%s print("%s")\n', " if int(example) == %d:\n%s\n"),
    "csharp": ('for (string example; (example = Console.ReadLine()) != null;) {\n%sConsole.WriteLine("%s");\n}\n',
               'if (example == "%d") {\n%s\n}\n'),
    # A function's compile time grows with the square of its number of `await`s, so the loop has only one.
    "swift": ('while let example = readLine() {\nvar chosen: (@MainActor () async throws -> Void)?\n%stry await chosen!()\nprint("%s")\n}',
              'if example == "%d" {\n@MainActor func run() async throws {\n%s\n}\nchosen = run\n}\n'),
}


def run(*command: str | Path, **options: Any) -> str:
    done = subprocess.run(command, capture_output=True, text=True, timeout=900, check=False, **options)
    assert done.returncode == 0, f"{command} ended with {done.returncode}:\n{done.stdout[-3000:]}{done.stderr[-3000:]}"
    return str(done.stdout)


def package(pattern: str) -> Path:
    if not (WORK / "dist").exists():
        run(REPOSITORY / "sdks/pack", WORK / "dist")
    return next((WORK / "dist").glob(pattern))


def publish(origin: Path, version: str) -> None:
    """Makes a repository with all files of HEAD. It has no history, which each installer would copy."""
    def git(*arguments: str) -> str:
        return run("git", "-c", "user.name=Release", "-c", "user.email=release@example.com", *arguments, cwd=origin).strip()

    run("git", "clone", "--bare", "--single-branch", "--no-tags", REPOSITORY, origin)
    git("update-ref", "HEAD", git("commit-tree", "-m", version, "HEAD^{tree}"))
    git("tag", version)
    git("repack", "-a", "-d", "--window=0", "--no-write-bitmap-index")


@cache
def mono() -> Command:
    """Compiles the libraries ahead of time. A process that makes only a few requests would spend half of its time in the JIT compiler."""
    MONO_CACHE.mkdir(parents=True, exist_ok=True)
    for name in MONO_LIBRARIES:
        if not (compiled := MONO_CACHE / f"{name}.dll.so").exists():
            # Another suite must never load half a file.
            draft = MONO_CACHE / WORK.name
            run("mono", f"--aot=nodebug,outfile={draft}", f"/usr/lib/mono/4.5/{name}.dll", cwd=WORK)
            draft.replace(compiled)
    return ["mono", f"--aot-path={MONO_CACHE}"]


def compile_runtime(folder: Path, sdk: Path, *flags: str) -> None:
    run(*MCS, "-target:library", "-out:Laurel.dll", *flags, *sdk.glob("Runtime/*.cs"), cwd=folder)
    run("mono", "--aot=nodebug", "Laurel.dll", cwd=folder)


def write_manifest(folder: Path, name: str, source: str) -> None:
    (folder / "Package.swift").write_text(
        f'// swift-tools-version: 6.0\nimport PackageDescription\nlet package = Package(name: "game", dependencies: [.package({source})], '
        f'targets: [.executableTarget(name: "game", dependencies: [.product(name: "LaurelClient", package: "{name}")])])')
    (folder / "Sources/game").mkdir(parents=True)


@cache
def project(language: str) -> Path:
    """A folder in which programs can use the SDK."""
    folder = Path(tempfile.mkdtemp(dir=WORK))
    if language == "javascript":
        run(*NPM, package("laurel-client-*.tgz"), cwd=folder)
    elif language == "python":
        run(*PIP, package("*.whl"), cwd=folder)
    elif language == "swift":
        run("tar", "-xf", package("*-swift-*"), cwd=folder)
        write_manifest(folder, "laurel-client", 'path: "laurel-client"')
    elif language != "bash":
        run("tar", "-xf", package("com.*"), cwd=folder)
        run(*MCS, "-target:library", "-out:UnityEngine.dll", DRIVERS / "UnityEngine.cs", cwd=folder)
        compile_runtime(folder, folder / "package", *(UNITY if language == "unity" else ["-r:System.Net.Http"]))
    return folder


def program(language: str, source: str, folder: Path | None = None) -> Command:
    """Builds a program, and returns its command."""
    folder = folder or project(language)
    file = folder / f"program{len(list(folder.glob('program*')))}{'.mjs' if language == 'javascript' else ''}"
    file.write_text(source)
    if language == "swift":
        (folder / "Sources/game/main.swift").write_text(source)
        run(REPOSITORY / ".ci/retry", "swift", "build", *SWIFT_OPTIONS, cwd=folder)
        return ["stdbuf", "-oL", shutil.copy(folder / ".build/release/game", file)]
    if language in ("csharp", "unity"):
        run(*MCS, "-r:Laurel.dll", *(UNITY if language == "unity" else []), f"-out:{file}.exe", file, SHUTDOWN, cwd=folder)
        run("mono", "--aot=nodebug", f"{file}.exe", cwd=folder)
        return [*mono(), f"{file}.exe"]
    return [*{"bash": ["bash", "-e"], "javascript": NODE, "python": [sys.executable, "-uS"]}[language], file]


def examples(language: str, start: str, cases: list[str], folder: Path | None = None) -> Command:
    """One program of examples from a page. It runs `start`, and then each case whose number it reads, followed by the line DONE."""
    loop, form = EXAMPLE_LOOPS[language]
    branches = "".join(form % (index, textwrap.indent(case, "  " * (language == "python"))) for index, case in enumerate(cases))
    source = start + (loop % (branches, DONE) if cases else "")
    if language == "csharp":
        # mcs has no statements at the top level. Examples leave their answers unused.
        *usings, body = re.split(r"(using [\w.]+;)", source)
        source = "#pragma warning disable 219\n" + "".join(usings) + (
            "static class Program { static void Main() { Run().Wait(); Shutdown.WaitForIdlePool(); }"
            f"static async System.Threading.Tasks.Task Run() {{ {body} }} }}")
    return program(language, source, folder)
