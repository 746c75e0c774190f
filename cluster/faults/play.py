"""Injects faults into a Laurel cluster on this machine under load, and checks that nothing acknowledged is lost.

    play.py LAURELD NATS_SERVER [--fault kill-owner] [--fault stop-owner:seconds=8] [--schedule FILE] [--rounds 100]
            [--cuts .] [--rotate] [--log-rounds 20] [--power-cuts 5] [--clients 4] [--shards 1] [--nodes 3] [--seed 1]
            [--directory DIRECTORY]

A schedule is a list in YAML: `- {fault: stop-owner, seconds: 8, rounds: 3}`. `--rounds` is the number of kills of owners, `--log-rounds` of
kills of the log's leader, `--power-cuts` of power cuts of all disks. Prints a line for each fault and a summary. The exit code is 1 if
any write, event or claim was lost or duplicated, a refused write was applied, a read was stale, or a pause exceeded `--pause-limit`.

It needs root, for network namespaces and mounts. The directory is removed if all is well.
"""

import argparse
import math
import os
import re
import shutil
import signal
import sys
import tempfile
import time
from typing import Any

import accounts
import claims
import cuts
import events
import faulty
import network
import rotation
from deployment import Deployment
from pauses import Probes

# The name and the parameters of the fault of each round.
Plan = list[tuple[str, dict[str, int]]]


def parse() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("laureld")
    parser.add_argument("nats_server")
    parser.add_argument("--laurel", help="the command that writes the cluster's files; by default the one beside laureld")
    parser.add_argument("--pause-limit", type=float, default=math.inf, help="seconds that writes may pause when a node ends or returns")
    parser.add_argument("--fault", action="append", default=[], help="one of " + ", ".join(faulty.NAMES))
    parser.add_argument("--schedule")
    parser.add_argument("--cuts", metavar="PATTERN", help="cut the links and ports whose names match, such as 'link-1-2' or '.'")
    parser.add_argument("--rotate", action="store_true", help="rotate every secret")
    parser.add_argument("--rounds", type=int, default=0)
    parser.add_argument("--log-rounds", type=int, default=0)
    parser.add_argument("--power-cuts", type=int, default=0)
    parser.add_argument("--clients", type=int, default=4)
    parser.add_argument("--nodes", type=int, default=3)
    # With one shard, a fault of its owner affects all clients.
    parser.add_argument("--shards", type=int, default=1)
    parser.add_argument("--boards", type=int, default=4)
    parser.add_argument("--previous", type=os.path.abspath, help="the laureld with which nodes begin, until the fault upgrade")
    parser.add_argument("--set", action="append", default=[], metavar="KEY=VALUE", help="a setting of all nodes; can be repeated")
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--directory")
    options = parser.parse_args()
    options.laureld, options.nats_server = map(os.path.abspath, (options.laureld, options.nats_server))
    options.laurel = options.laurel or os.path.join(os.path.dirname(options.laureld), "laurel")
    return options


def schedule(options: argparse.Namespace) -> Plan:
    steps: list[dict[str, Any]] = []
    for text in options.fault:
        name, _, rest = text.partition(":")
        steps.append({"fault": name, **dict(pair.split("=") for pair in rest.split(",") if pair)})
    if options.schedule:
        import yaml
        with open(options.schedule) as file:
            steps += yaml.safe_load(file)
    steps += [{"fault": "kill-owner", "rounds": options.rounds}, {"fault": "kill-log", "rounds": options.log_rounds},
              {"fault": "power-cut", "rounds": options.power_cuts}]
    plan: Plan = []
    for step in steps:
        name, rounds = step.pop("fault"), int(step.pop("rounds", 1))
        if name not in faulty.NAMES:
            sys.exit(f"there is no fault '{name}', only " + ", ".join(faulty.NAMES))
        plan += [(name, {key: int(value) for key, value in step.items()})] * rounds
    return plan


def play(cluster: Deployment, load: accounts.Load, plan: Plan) -> dict[str, list[float]]:
    times: dict[str, list[float]] = {}
    faults, probes = faulty.Faults(cluster, load), Probes(load)
    for number, (name, terms) in enumerate(plan, 1):
        load.wait_for_writes(50)
        steps = getattr(faults, name.replace("-", "_"))(**terms)
        began = next(steps)
        if name in faulty.PROBED:
            taken = {"pause at the end": probes.longest_since(began)}
        else:
            taken = {"first acknowledged write": load.first_after(began)}
        began = time.monotonic()
        next(steps, None)
        cluster.wait_until_balanced()
        pause = probes.longest_since(began)
        if name in faulty.PROBED:
            taken["pause at the return"] = pause
        if name in faulty.RESTARTS and (longest := max(taken.values())) > cluster.options.pause_limit:
            load.surprises.append(f"writes paused for {longest:.2f} s in round {number}")
        for what, seconds in taken.items():
            times.setdefault(f"{name}, {what}", []).append(seconds)
        print(f"{number}/{len(plan)} {name}:", *(f"{what} {seconds:.2f} s," for what, seconds in taken.items()),
              f"{load.acknowledged_count()} acknowledged so far", flush=True)
    for cut in cuts.all_cuts(load.hosts) if cluster.options.cuts else []:
        if re.search(cluster.options.cuts, cut.name):
            cluster.start_balancer()
            taken = cuts.play(cut, cluster, load)
            print(f"{cut.name}:", ", ".join(f"{what} {seconds:.1f} s" for what, seconds in taken.items()), flush=True)
            cluster.wait_until_balanced()
    if cluster.options.rotate:
        cluster.start_balancer()
        rotation.play(cluster, load)
    load.wait_for_writes(50)
    return times


def quantile(values: list[float], part: float) -> float:
    """The smallest value that at least this part of the values doesn't exceed."""
    ordered = sorted(values)
    return ordered[math.ceil(part * len(ordered)) - 1]


def report(load: accounts.Load, prizes: claims.Claims, times: dict[str, list[float]]) -> bool:
    node = load.connect()[0]
    found = {(board, user): score for board in accounts.BOARDS for user, score in accounts.read_board(node, board).items()}
    effects = prizes.check(node) | events.check(node, "reward.claimed", claims.BOARDS, prizes.paid)
    effects |= events.check(node, "score.changed", set(accounts.BOARDS), found)
    result = accounts.compare(load.fates, found) | effects
    count = {fate: sum(each == fate for each in load.fates.values()) for fate in ("acknowledged", "unknown", "refused")}
    line = (f"acknowledged {count['acknowledged']}, unknown {count['unknown']}, refused {count['refused']}, "
            f"lost {len(result['lost'])}, twice {len(result['twice'])}, refused and there {len(result['denied'])}, "
            f"stale reads {len(load.stale)}\nclaims {len(prizes.paid)}")
    line += "".join(f", {name} {len(entries)}" for name, entries in effects.items())
    for name, values in times.items():
        line += (f"\n{name}: p50 {quantile(values, 0.5):.2f} s, "
                 f"p99 {quantile(values, 0.99):.2f} s, max {max(values):.2f} s of {len(values)}")
    print(line, flush=True)
    for name, keys in {**result, "stale": load.stale}.items():
        for key in keys[:5]:
            print(f"  {name}: {'/'.join(key)}")
    for text in load.surprises[:20]:
        print(f"  unexpected: {text}")
    return not any(result.values()) and not load.stale and not load.surprises


def main() -> None:
    options = parse()
    accounts.BOARDS[:] = [f"faults-{number}" for number in range(options.boards)]
    plan = schedule(options)
    if not plan and not options.cuts and not options.rotate:
        sys.exit("there is nothing to do")
    if os.geteuid() != 0:
        sys.exit("network namespaces need root")
    network.isolate()
    options.power_cuts = sum(name == "power-cut" for name, _ in plan)
    options.directory = directory = options.directory or tempfile.mkdtemp(prefix="laurel-faults-")
    os.makedirs(directory, exist_ok=True)
    if os.listdir(directory):
        sys.exit(f"{directory} isn't empty")
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(2))
    cluster = Deployment(options)
    is_well = False
    try:
        cluster.start()
        load = accounts.Load([host.address for host in cluster.hosts], cluster.key("admin"), options.clients, options.seed)
        for board in accounts.BOARDS:
            accounts.make_board(load.connect()[0], board)
        # A batch of winners lasts for half a minute.
        prizes = claims.Claims(load, batches=len(plan) + (30 if options.cuts else 3 * options.rotate))
        load.start()
        times = play(cluster, load, plan)
        load.stop()
        is_well = report(load, prizes, times)
    finally:
        cluster.stop()
        if is_well and not directory.startswith("./"):
            shutil.rmtree(directory, ignore_errors=True)
        else:
            print(f"logs: {directory}/logs")
    sys.exit(0 if is_well else 1)


if __name__ == "__main__":
    main()
