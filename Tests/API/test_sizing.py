"""`laurel size`, and its page of the manual."""

import re
import unittest

from stage import PROGRAMS, REPOSITORY, run


class Sizing(unittest.TestCase):
    def test_the_manual_shows_what_the_command_prints(self) -> None:
        page = (REPOSITORY / "docs/operate/sizing.md").read_text()
        examples = re.findall(r"```sh\nlaurel (.*?)\n```\s*```text\n(.*?)```", page, re.DOTALL)
        self.assertEqual(len(examples), 2)
        for command, output in examples:
            self.assertEqual(run(PROGRAMS / "laurel", *command.split()).strip(), output.strip())

    def test_it_warns_only_of_clusters_beyond_the_scale_model(self) -> None:
        for nodes, is_warned in ((300, False), (301, True)):
            self.assertEqual("several clusters" in run(PROGRAMS / "laurel", "size", "--members=1b", f"--nodes={nodes}"), is_warned)
