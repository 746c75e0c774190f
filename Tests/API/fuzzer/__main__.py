"""Fuzzes a whole node. It fails on a crash or hang, a 500, a replay that differs, and work out of proportion to a request."""

import argparse
import itertools
import json
import sys
import tempfile
import time
from pathlib import Path

from laureld import BACKTRACES, PROGRAMS, REPOSITORY

from fuzzer.campaign import Campaign
from fuzzer.playback import finding_of, shortened
from fuzzer.probes import Probes
from fuzzer.steps import Script
from fuzzer.target import SMALL, FindingError

FINDINGS = REPOSITORY / ".build-fuzz/node"


def arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="fuzzer", description=__doc__)
    parser.add_argument("--seconds", type=float, default=600, help="how long to play rounds")
    parser.add_argument("--seed", type=int, default=1, help="of the first round")
    parser.add_argument("--limits", choices=["small", "normal", "both"], default="both", help="both: every third round has normal ones")
    parser.add_argument("--keep-going", action="store_true", help="continue after a finding, and report each kind once")
    parser.add_argument("--verbose", action="store_true", help="also print the coverage of each module, and how often operations succeed")
    parser.add_argument("--repeat", type=Path, metavar="FILE", help="play a saved finding again")
    parser.add_argument("--shorten", type=Path, metavar="FILE", help="remove the steps that a saved finding doesn't need")
    return parser.parse_args()


def save(path: Path, scripts: list[Script], settings: list[str]) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(json.dumps({"settings": settings, "scripts": [script.document() for script in scripts]}))


def load(path: Path) -> tuple[list[Script], list[str]]:
    saved = json.loads(path.read_text())
    return [Script.read(script) for script in saved["scripts"]], saved["settings"]


def fuzz(options: argparse.Namespace, probes: Probes) -> int:
    campaign, start, found = Campaign([], probes), time.monotonic(), set()
    for seed in itertools.count(options.seed):
        is_small = options.limits == "small" or (options.limits == "both" and seed % 3 > 0)
        campaign.settings = [SMALL] * is_small
        try:
            campaign.play_round(seed)
        except FindingError as finding:
            if finding.signature not in found:
                found.add(finding.signature)
                save(FINDINGS / f"{seed}.json", campaign.played, campaign.settings)
                print(f"Finding {FINDINGS / f'{seed}.json'}: {finding}")
        seconds = time.monotonic() - start
        print(f"{seconds:5.0f} s, round {seed}: {campaign.tried.total()} steps, {campaign.succeeded.total()} succeeded, "
              f"{probes.reached_count()} of {len(probes.blocks)} blocks, {len(campaign.corpus)} scripts, {len(found)} findings", flush=True)
        if seconds >= options.seconds or (found and not options.keep_going):
            break
    if options.verbose:
        print(*(f"{module}: {reached} of {count} blocks" for module, (reached, count) in probes.by_module().items()), sep="\n")
        print(*(f"{name}: {campaign.succeeded[name]} of {count} succeeded" for name, count in sorted(campaign.tried.items())), sep="\n")
    return 1 if found else 0


def main() -> int:
    options = arguments()
    if path := options.shorten:
        scripts, settings = load(path)
        save(path, shortened(scripts, settings), settings)
    if path := options.shorten or options.repeat:
        scripts, settings = load(path)
        print(*(f"{step!s:.1000}" for step in scripts[0].steps if len(scripts) == 1), sep="\n")
        finding = finding_of(scripts, settings, BACKTRACES)
        print(finding or "Nothing found.")
        return 1 if finding else 0
    with tempfile.TemporaryDirectory(prefix="laurel-probes-") as folder:
        return fuzz(options, Probes(PROGRAMS / "laureld", Path(folder)))


sys.exit(main())
