"""Partial partitions: each link and each port between three hosts is cut in turn, in one direction or both."""

import itertools
import re
import time
from dataclasses import dataclass

import accounts
from deployment import Deployment
from network import HUB
from pauses import INTERVAL, longest_gap
from waiting import eventually

PORTS = {"calls": "tcp {} 7947", "gossip": "udp {} 7946", "log": "tcp {} 4222", "routes": "tcp {} 6222"}
# In seconds: how long a leaderboard may be unavailable through a ready node, and how long owners must then stay.
PAUSE_MAX, CALM = 10, 6
BOARDS_MAX, STREAMS = 6, 3


@dataclass
class Cut:
    name: str
    host: int
    # nftables expressions for the packets that the host drops.
    matches: list[str]
    # What `laurel doctor` must say on a host that isn't cut, as a regular expression.
    finding: str = ""


def all_cuts(addresses: list[str]) -> list[Cut]:
    cuts = []
    for one, other in itertools.combinations(range(3), 2):
        names = f"{one + 1}-{other + 1}"
        finding = f"node-{one + 1} can't call node-{other + 1}"
        incoming, outgoing = f"ip saddr {addresses[other]}", f"ip daddr {addresses[other]}"
        for direction, matches in {"both": [incoming, outgoing], "in": [incoming], "out": [outgoing]}.items():
            cuts.append(Cut(f"link-{names}-{direction}", one, matches, finding))
    # The hosts take turns.
    for (port, match), host in zip(PORTS.items(), itertools.cycle(range(3))):
        own, following, node = addresses[host], addresses[(host + 1) % 3], f"node-{host + 1}"
        port_match = match.format("dport")
        incoming, outgoing = f"ip daddr {own} ip saddr != {own} {port_match}", f"ip daddr != {own} {port_match}"
        finding = {"calls": f"can't call {node}|{node} can't call", "gossip": "gossip doesn't get through",
                   "log": f"{node} can't reach the log server|can't reach the log server at {own}",
                   "routes": f"log servers .*log-{host + 1}.* can't reach each other"}[port]
        for direction, matches in {"both": [incoming, outgoing], "in": [incoming], "out": [outgoing]}.items():
            # NATS opens a route from either end.
            cuts.append(Cut(f"{port}-{direction}", host, matches, finding * (port != "routes" or direction == "both")))
        pair = [f"ip daddr {following} {port_match}"] + [f"ip saddr {following} {port_match}"] * (port == "routes")
        cuts.append(Cut(f"{port}-pair", host, pair, finding * (port != "gossip")))
    return [*cuts, Cut("postgres", 1, ["tcp dport 5432"], "node-2.*control database"),
            Cut("node-from-nodes", 0, [PORTS[port].format("dport") for port in ("calls", "gossip")], "node-1"),
            Cut("host-from-hosts", 2, [f"ip saddr {address}" for address in addresses[:2]], "node-3")]


class Watch:
    """Writes to each leaderboard through each node while that says it is ready, and through the load balancer."""

    def __init__(self, load: accounts.Load) -> None:
        self.load, self.is_over = load, False
        self.ends = {(host, board): [time.monotonic()] for host in [*load.hosts, HUB] for board in accounts.BOARDS[:BOARDS_MAX]}
        for host, board in self.ends:
            load.spawn(self.run, host, board, len(load.threads))

    def run(self, host: str, board: str, client: int) -> None:
        node = accounts.Connection(host, self.load.key, seconds=1)
        for number in itertools.count():
            if self.is_over or self.load.is_over:
                break
            if self.load.write(node, board, f"watch-{client}-{number}") or (host != HUB and node.ask("GET", "/readyz")[0] == 503):
                self.ends[host, board].append(time.monotonic())
            time.sleep(4 * INTERVAL)
        node.close()

    def end(self, began: float) -> tuple[float, float]:
        """The longest pause through a ready node, and through the load balancer."""
        self.is_over, now = True, time.monotonic()
        pauses = {place: longest_gap([*ends, now], began) for place, ends in self.ends.items()}
        return (max(pause for (host, _), pause in pauses.items() if host != HUB),
                max(pause for (host, _), pause in pauses.items() if host == HUB))


def play(cut: Cut, cluster: Deployment, load: accounts.Load) -> dict[str, float]:
    """Cuts, checks and repairs. Returns the longest pauses."""
    watch, began = Watch(load), time.monotonic()
    cluster.hosts[cut.host].drop(*cut.matches)
    time.sleep(PAUSE_MAX)
    claims = cluster.claim_count()
    time.sleep(CALM)
    claims = cluster.claim_count() - claims
    through_nodes, through_balancer = watch.end(began)
    # Nodes check their links to the log only every few seconds.
    report, deadline = "", time.monotonic() + CALM
    while not re.search(cut.finding, report) and time.monotonic() < deadline:
        report = cluster.doctor((cut.host + 2) % 3)
    cluster.hosts[cut.host].drop()
    if max(through_nodes, through_balancer) > PAUSE_MAX:
        load.surprises.append(f"{cut.name}: a leaderboard was unavailable for {max(through_nodes, through_balancer):.1f} s")
    if claims:
        load.surprises.append(f"{cut.name}: {claims} shards changed owners after the first {PAUSE_MAX} s")
    if not re.search(cut.finding, report):
        load.surprises.append(f"{cut.name}: doctor doesn't say {cut.finding!r}:\n{report}")
    for stream in range(STREAMS):
        cluster.wait_until_current(stream)
    eventually(lambda: all(node.ask("GET", "/readyz")[0] == 200 for node in load.connect()), "all nodes are ready")
    return {"pause through a ready node": through_nodes, "pause through the load balancer": through_balancer}
