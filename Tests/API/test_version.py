"""The version in the programs and in the files that repeat it, and the commit that builds write into the programs."""

import re
import shutil
import tempfile
import unittest
from pathlib import Path

from laureld import PROGRAMS, REPOSITORY
from processes import run

NUMBER = r"(\d+\.\d+\.\d+)"
STATEMENTS = {
    "Sources/Adapters/HostProcess/Release.swift": rf'version = "{NUMBER}',
    "deploy/helm/laurel/Chart.yaml": rf"(?m)^(?:version|appVersion): {NUMBER}",
    "sdks/godot/addons/laurel/plugin.cfg": rf'version="{NUMBER}',
    "sdks/python/pyproject.toml": rf'(?m)^version = "{NUMBER}',
    **dict.fromkeys(["package.json", "sdks/javascript/package.json", "sdks/unity/package.json"], rf'"version": "{NUMBER}'),
    **dict.fromkeys(
        ["README.md", "deploy/compose/node.yaml", "docs/cluster/kubernetes.md", "docs/reference/sdks.md", "docs/start/install.md"],
        rf"(?:laureld?|client|swift)[-_:]{NUMBER}"),
}


class Version(unittest.TestCase):
    def test_programs_packages_and_the_manual_have_one_version(self) -> None:
        version = run(PROGRAMS / "laureld", "--version").split()[0]
        for name in ("laureld", "laurel"):
            self.assertRegex(run(PROGRAMS / name, "--version"), rf"\A{re.escape(version)} \(commit [\w-]+\)\n\Z")
        stated = {path: set(re.findall(pattern, (REPOSITORY / path).read_text())) for path, pattern in STATEMENTS.items()}
        self.assertEqual({path: found for path, found in stated.items() if found != {version}}, {})


class Commit(unittest.TestCase):
    """A repository with the build's scripts, and a small program that prints its commit."""

    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="laurel-commit-")))
        self.sources = self.folder / "sources"
        (self.sources / ".ci").mkdir(parents=True)
        for path in (".ci/stamp", ".ci/strip", ".gitattributes"):
            shutil.copy(REPOSITORY / path, self.sources / path)
        target = REPOSITORY / "Sources/System/CCommit"
        main = '#include <stdio.h>\n#include "CCommit.h"\nint main(void) { puts(stamped_commit()); }'
        run("gcc", "-O2", "-I", target / "include", target / "commit.c", "-x", "c", "-", "-o", self.folder / "program", input=main)
        self.git("init")
        self.git("add", ".")

    def git(self, *arguments: str | Path) -> str:
        return run("git", "-c", "user.name=Test", "-c", "user.email=test@example.com", *arguments, cwd=self.sources).strip()

    def commit(self) -> str:
        self.git("commit", "--allow-empty", "--message", "Next")
        return self.git("rev-parse", "HEAD")[:8]

    def built_from(self, sources: Path) -> str:
        run(sources / ".ci/strip", self.folder / "program", self.folder / "bin")
        return run(self.folder / "bin/program").strip()

    def test_each_commit_reaches_the_program_without_a_compiler(self) -> None:
        for _ in range(2):
            commit = self.commit()
            self.assertEqual(self.built_from(self.sources), commit)
        self.git("tag", "--annotate", "--message", "Release", "v1.0.0")
        (self.sources / ".gitattributes").write_text("")
        self.assertEqual(self.built_from(self.sources), f"{commit}-modified")

    def test_an_archive_has_its_commit_and_a_plain_copy_has_none(self) -> None:
        commit = self.commit()
        self.git("archive", "--prefix=unpacked/", "--output", self.folder / "sources.tar", "HEAD")
        run("tar", "-xf", "sources.tar", cwd=self.folder)
        self.assertEqual(self.built_from(self.folder / "unpacked"), commit)
        shutil.rmtree(self.sources / ".git")
        self.assertEqual(self.built_from(self.sources), "")

    def test_the_real_program_prints_it(self) -> None:
        commit, program = self.commit(), Path(shutil.copy(PROGRAMS / "laurel", self.folder))
        run(self.sources / ".ci/stamp", program)
        self.assertIn(f" (commit {commit})\n", run(program, "--version"))
