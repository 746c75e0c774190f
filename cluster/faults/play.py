#!/usr/bin/env python3
"""Injects faults into a Laurel cluster on this machine under load, and checks that nothing acknowledged is lost.

    play.py LAURELD NATS_SERVER [--fault kill-owner] [--fault stop-owner:seconds=8] [--schedule FILE] [--rounds 100]
            [--log-rounds 20] [--power-cuts 5] [--clients 4] [--shards 1] [--nodes 3] [--seed 1] [--directory DIRECTORY]

A schedule is a list in YAML: `- {fault: stop-owner, seconds: 8, rounds: 3}`. `--rounds` is the number of kills of owners, `--log-rounds` of
kills of the log's leader, `--power-cuts` of power cuts of all disks. Prints a line for each fault and a summary. The exit code is 1 if
any write was lost, done twice or done although it was refused, or if any read was stale.

Faults that need root (power cuts, lost packets) are skipped for other users, with a message. The directory is removed if all is well.
"""

import argparse
import math
import os
import shutil
import signal
import subprocess
import sys
import tempfile
from typing import Any

HERE = os.path.dirname(os.path.abspath(__file__))
sys.path[:0] = [HERE, os.path.dirname(HERE)]

import accounts  # noqa: E402
import faulty  # noqa: E402
from ports import free_ports  # noqa: E402

# The name and the parameters of the fault of each round.
Plan = list[tuple[str, dict[str, int]]]


def parse() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("laureld")
    parser.add_argument("nats_server")
    parser.add_argument("--fault", action="append", default=[], help="one of " + ", ".join(faulty.NAMES))
    parser.add_argument("--schedule")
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
        if rounds and name in faulty.OF_ROOT and os.geteuid() != 0:
            print(f"SKIPPED: {name} needs root, since {faulty.OF_ROOT[name]}", flush=True)
            continue
        plan += [(name, {key: int(value) for key, value in step.items()})] * rounds
    return plan


def enter_own_world(plan: Plan) -> None:
    """Enters new namespaces, so that mounts and packet filters affect nothing else and end with this process."""
    if os.environ.get("FAULTS_APART") or not any(name in faulty.OF_ROOT for name, _ in plan):
        return
    command = ["unshare", "--mount", "--net", sys.executable, *sys.argv]
    os.execvpe("unshare", command, {**os.environ, "FAULTS_APART": "1"})


def play(cluster: faulty.FaultyCluster, load: accounts.Load, plan: Plan) -> dict[str, list[float]]:
    times: dict[str, list[float]] = {}
    faults = faulty.Faults(cluster, load)
    for number, (name, terms) in enumerate(plan, 1):
        load.wait_for(50)
        steps = getattr(faults, name.replace("-", "_"))(**terms)
        began = next(steps)
        taken = load.first_after(began)
        next(steps, None)
        times.setdefault(name, []).append(taken)
        print(f"{number}/{len(plan)} {name}: first acknowledged write after {taken:.2f} s, "
              f"{load.acknowledged_count()} acknowledged so far", flush=True)
    load.wait_for(50)
    return times


def quantile(values: list[float], part: float) -> float:
    """The smallest value that at least this part of the values doesn't exceed."""
    ordered = sorted(values)
    return ordered[math.ceil(part * len(ordered)) - 1]


def report(load: accounts.Load, found: dict[accounts.Entry, int], times: dict[str, list[float]]) -> bool:
    result = accounts.compare(load.fates, found)
    count = {fate: sum(each == fate for each in load.fates.values()) for fate in ("acknowledged", "unknown", "refused")}
    line = (f"acknowledged {count['acknowledged']}, unknown {count['unknown']}, refused {count['refused']}, "
            f"lost {len(result['lost'])}, twice {len(result['twice'])}, refused and there {len(result['denied'])}, "
            f"stale reads {len(load.stale)}")
    for name, values in times.items():
        line += (f"; {name} to the first acknowledged write: p50 {quantile(values, 0.5):.2f} s, "
                 f"p99 {quantile(values, 0.99):.2f} s, max {max(values):.2f} s of {len(values)}")
    print(line, flush=True)
    for name, keys in {**result, "stale": load.stale}.items():
        for key in keys[:5]:
            print(f"  {name}: {'/'.join(key)}")
    for text in load.surprises[:5]:
        print(f"  unexpected answer: {text}")
    return not any(result.values()) and not load.stale and not load.surprises


def main() -> None:
    options = parse()
    accounts.BOARDS[:] = [f"faults-{number}" for number in range(options.boards)]
    plan = schedule(options)
    enter_own_world(plan)
    if os.environ.get("FAULTS_APART"):
        subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
    if not plan:
        sys.exit("there is nothing to do")
    options.power_cuts = sum(name == "power-cut" for name, _ in plan)
    directory = options.directory or tempfile.mkdtemp(prefix="laurel-faults-")
    os.makedirs(directory, exist_ok=True)
    if os.path.exists(os.path.join(directory, "cluster.json")):
        sys.exit(f"{directory} has a cluster already")
    options.directory = directory
    ports = free_ports(2 * options.nodes + 1)
    options.ports = ports
    options.http, options.redis, options.admin = None, None, ports[-1]
    options.keep_going, options.weights = True, None
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(2))
    cluster = faulty.FaultyCluster(options)
    is_well = False
    try:
        cluster.start_all()
        with open(os.path.join(cluster.data(0), "admin.key")) as file:
            key = file.read().strip()
        http_ports = [cluster.http_port(index) for index in range(options.nodes)]
        accounts.make_boards(accounts.Node(http_ports[0], key))
        load = accounts.Load(http_ports, key, options.clients, options.seed)
        load.start()
        try:
            times = play(cluster, load, plan)
        finally:
            load.stop()
        node = accounts.Node(http_ports[0], key)
        found = {(board, user): score for board in accounts.BOARDS
                 for user, score in accounts.read_board(node, board).items()}
        is_well = report(load, found, times)
    finally:
        # A stopped process can't end.
        for process in cluster.processes.values():
            if process.poll() is None:
                process.send_signal(signal.SIGCONT)
        cluster.stop()
        cluster.unmount_all()
        if is_well and not options.directory.startswith("./"):
            shutil.rmtree(directory, ignore_errors=True)
        else:
            print(f"logs: {directory}/logs")
    sys.exit(0 if is_well else 1)


if __name__ == "__main__":
    main()
