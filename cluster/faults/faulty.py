"""The faults that can be injected into a cluster."""

import signal
import time
from collections.abc import Iterator

import accounts
from deployment import SERVERS, Deployment
from waiting import eventually

LOG_PORT, ROUTE_PORT, GOSSIP_PORT = 4222, 6222, 7946


class Faults:
    """Each method is a fault for schedules, with its parameters. It yields the time when the fault began."""

    def __init__(self, cluster: Deployment, load: accounts.Load) -> None:
        self.cluster, self.load = cluster, load

    def kill_owner(self) -> Iterator[float]:
        owner, began = self.cluster.owner(), time.monotonic()
        self.cluster.kill(f"node-{owner + 1}")
        yield began
        self.cluster.start_node(owner)

    def crash_owner(self) -> Iterator[float]:
        """The node is back before the others have noticed its death."""
        owner, began = self.cluster.owner(), time.monotonic()
        self.cluster.kill(f"node-{owner + 1}")
        self.cluster.start_node(owner)
        yield began

    def restart_owner(self) -> Iterator[float]:
        owner, began = self.cluster.owner(), time.monotonic()
        self.cluster.terminate(f"node-{owner + 1}")
        yield began
        self.cluster.start_node(owner)

    def stop_owner(self, seconds: float = 5) -> Iterator[float]:
        owner, began = self.cluster.owner(), time.monotonic()
        name = f"node-{owner + 1}"
        self.cluster.signal(name, signal.SIGSTOP)
        while time.monotonic() < began + seconds:
            time.sleep(0.05)
            self.load.newcomer()
        self.cluster.signal(name, signal.SIGCONT)
        yield began

    def pause_owner(self, milliseconds: int = 500) -> Iterator[float]:
        """A pause that is too short to be a death."""
        claim = self.cluster.claim()
        yield from self.stop_owner(milliseconds / 1000)
        time.sleep(1)
        if self.cluster.claim() != claim:
            self.load.surprises.append(f"the owner changed because of a pause of {milliseconds} ms")

    def upgrade(self) -> Iterator[float]:
        """Starts one more node with the new program."""
        index, began = min(self.cluster.old), time.monotonic()
        self.cluster.terminate(f"node-{index + 1}")
        self.cluster.old.remove(index)
        self.cluster.start_node(index)
        yield began

    def divide(self, factor: int = 4, kills: int = 0) -> Iterator[float]:
        """Multiplies the shards, while nodes are killed in turn."""
        began, count = time.monotonic(), self.cluster.shards * factor
        eventually(lambda: self.cluster.divide(count) is not None, "the order to divide is taken")
        yield began
        for number in range(kills):
            self.load.wait_for_writes(100)
            index = number % self.cluster.options.nodes
            self.cluster.kill(f"node-{index + 1}")
            time.sleep(2)
            self.cluster.start_node(index)
        eventually(lambda: self.cluster.divide(count), "the shards are divided within ten minutes",
                   seconds=began + 600 - time.monotonic(), steady=True, costly=True)
        self.cluster.shards = count
        print(f"{count} shards after {time.monotonic() - began:.1f} s; a write took at most {self.load.longest_since(began):.2f} s")

    def cut_owner(self, seconds: float = 5) -> Iterator[float]:
        owner = self.cluster.owner()
        self.cluster.hosts[owner].drop(f"tcp dport {LOG_PORT}", hooks=("output",))
        began = time.monotonic()
        time.sleep(seconds)
        self.cluster.hosts[owner].drop()
        yield began

    def kill_log(self) -> Iterator[float]:
        leader, began = self.cluster.log_leader(), time.monotonic()
        self.cluster.kill(f"nats-{leader + 1}")
        yield began
        self.cluster.start_server(leader)
        self.cluster.wait_until_current()

    def restart_log(self) -> Iterator[float]:
        leader, began = self.cluster.log_leader(), time.monotonic()
        self.cluster.terminate(f"nats-{leader + 1}")
        yield began
        self.cluster.start_server(leader)
        self.cluster.wait_until_current()

    def stop_log(self, seconds: float = 12) -> Iterator[float]:
        leader, began = self.cluster.log_leader(), time.monotonic()
        self.cluster.signal(f"nats-{leader + 1}", signal.SIGSTOP)
        time.sleep(seconds)
        self.cluster.signal(f"nats-{leader + 1}", signal.SIGCONT)
        yield began
        self.cluster.wait_until_current()

    def cut_log(self, seconds: float = 15) -> Iterator[float]:
        """Cuts the log's leader off from the other servers. Nodes still reach it."""
        host = self.cluster.hosts[self.cluster.log_leader()]
        host.drop(f"tcp dport {ROUTE_PORT}", f"tcp sport {ROUTE_PORT}")
        began = time.monotonic()
        time.sleep(seconds)
        host.drop()
        yield began
        self.cluster.wait_until_current()

    def kill_log_majority(self, seconds: float = 8) -> Iterator[float]:
        for index in range(2):
            self.cluster.kill(f"nats-{index + 1}")
        began = time.monotonic()
        time.sleep(seconds)
        for index in range(2):
            self.cluster.start_server(index)
        yield began
        self.cluster.wait_until_current()

    def fill(self, seconds: float = 5) -> Iterator[float]:
        """Makes the first group's stream full."""
        answer = self.cluster.ask_log("INFO")
        configuration = answer["config"]
        room = configuration["max_bytes"]
        self.cluster.ask_log("UPDATE", body={**configuration, "max_bytes": answer["state"]["bytes"]})
        began = time.monotonic()
        time.sleep(seconds)
        self.cluster.ask_log("UPDATE", body={**configuration, "max_bytes": room})
        yield began

    def partition(self, seconds: float = 20) -> Iterator[float]:
        """Cuts the last node off from gossip. All nodes still reach the log."""
        host, began = self.cluster.hosts[-1], time.monotonic()
        host.drop(f"udp dport {GOSSIP_PORT}")
        time.sleep(seconds)
        host.drop()
        yield began

    def loss(self, seconds: float = 20, percent: int = 30) -> Iterator[float]:
        """Drops a part of all gossip datagrams."""
        began = time.monotonic()
        for host in self.cluster.hosts:
            host.drop(f"udp dport {GOSSIP_PORT} numgen random mod 100 < {percent}", hooks=("input",))
        time.sleep(seconds)
        for host in self.cluster.hosts:
            host.drop()
        yield began

    def power_cut(self) -> Iterator[float]:
        began = time.monotonic()
        self.cluster.cut_power()
        for index in range(SERVERS):
            self.cluster.start_server(index)
        for index in range(self.cluster.options.nodes):
            self.cluster.start_node(index)
        yield began


NAMES = [name.replace("_", "-") for name in dir(Faults) if not name.startswith("_")]
# The faults in which a node ends and returns. `--pause-limit` applies to them.
RESTARTS = {"kill-owner", "crash-owner", "restart-owner"}
# The faults whose pauses are measured by probes.
PROBED = RESTARTS | {"restart-log"}
