"""Writes manual pages from a program's help, one for it and one for each of its commands: manual.py PROGRAM FOLDER."""

import json
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

Help = dict[str, Any]


def roff(text: str) -> str:
    text = text.replace("\\", "\\e").replace("-", "\\-")
    text = "".join(letter if letter.isascii() else f"\\[u{ord(letter):04X}]" for letter in text)
    return "\n".join("\\&" + line if line else ".PP" for line in text.splitlines())


def commands_of(command: Help) -> list[Help]:
    return [each for each in command.get("subcommands", []) if each["shouldDisplay"] and each["commandName"] != "help"]


def spelled(argument: Help) -> str:
    words = [("--" if name["kind"] == "long" else "-") + name["name"] for name in argument.get("names", [])]
    value = "" if argument["kind"] == "flag" else argument["valueName"].upper()
    return f"{', '.join(words)} {value}{'...' if argument['isRepeating'] else ''}".strip()


def described(name: str, command: Help) -> Iterator[str]:
    arguments = [each for each in command["arguments"] if each["shouldDisplay"] and each["valueName"] not in ("help", "version")]
    usage = [f"[{spelled(each)}]" if each["isOptional"] else spelled(each) for each in arguments]
    yield f"\\fB{roff(name)}\\fR {roff(' '.join(usage + ['COMMAND'] * bool(commands_of(command))))}"
    for part in ("abstract", "discussion"):
        if command.get(part):
            yield ".PP\n" + roff(command[part])
    for each in arguments:
        default = f" Default: {each['defaultValue']}." if each["kind"] != "flag" and each.get("defaultValue") else ""
        yield f".TP\n\\fB{roff(spelled(each))}\\fR\n{roff(each.get('abstract', ' ') + default)}"


def below(name: str, command: Help) -> Iterator[str]:
    for each in commands_of(command):
        whole = f"{name} {each['commandName']}"
        yield f'.SH "{roff(whole)}"'
        yield from described(whole, each)
        yield from below(whole, each)


def write(folder: Path, version: str, name: str, command: Help, rest: list[str]) -> None:
    title = name.replace(" ", "-")
    head = [f'.TH {title.upper()} 1 "" "Laurel {version}"', ".nh\n.ad l\n.SH NAME", f"{title} \\- {roff(command['abstract'])}"]
    end = ".SH SEE ALSO\nEvery node serves the whole manual at /docs/.\n"
    (folder / f"{title}.1").write_text("\n".join([*head, ".SH DESCRIPTION", *described(name, command), *rest, end]))


def main(program: str, folder: Path) -> None:
    version = subprocess.check_output([program, "--version"], text=True).split()[0]
    root = json.loads(subprocess.check_output([program, "--experimental-dump-help"]))["command"]
    index = [".SH COMMANDS"]
    for command in commands_of(root):
        name = f"{root['commandName']} {command['commandName']}"
        write(folder, version, name, command, list(below(name, command)))
        index.append(f".TP\n.BR {roff(name.replace(' ', '-'))} (1)\n{roff(command['abstract'])}")
    write(folder, version, root["commandName"], root, index)


if __name__ == "__main__":
    main(sys.argv[1], Path(sys.argv[2]))
