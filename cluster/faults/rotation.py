"""Rotates every secret with `laurel cluster rotate` while clients use the load balancer. No request may fail."""

import contextlib
import itertools
import os
import shutil
import signal
import socket
import ssl
import subprocess
import threading
import time
from collections.abc import Callable

import accounts
import jetstream
from deployment import ADMIN_PORT, SERVERS, Deployment
from network import HUB
from waiting import eventually


class Clients:
    """A game's server with an API key, and a guest who gets a new token every second."""

    def __init__(self, cluster: Deployment, load: accounts.Load) -> None:
        self.load, self.is_over, self.count = load, threading.Event(), 0
        created = cluster.admin("POST", "projects/default/keys", {"name": "game", "scopes": ["publishable"]})
        self.publishable = created["key"]
        eventually(lambda: all("token" in self.sign_in({}, host) for host in [*load.hosts, HUB]), "all nodes know the key")
        session = self.sign_in({})
        self.guest, self.first_token = session["device_secret"], session["token"]
        for board in accounts.BOARDS[:4]:
            load.spawn(self.submit, board)
        load.spawn(self.read)

    def sign_in(self, proof: object, host: str = HUB) -> accounts.Document:
        with contextlib.closing(accounts.Connection(host, self.publishable, seconds=10)) as balancer:
            return balancer.ask("POST", "/v1/sessions", proof)[1]

    def note(self, has_succeeded: bool, what: object) -> None:
        self.count += 1
        if not has_succeeded:
            self.load.surprises.append(f"a request failed during the rotation: {what}")

    def submit(self, board: str) -> None:
        balancer = accounts.Connection(HUB, self.load.key, seconds=10)
        for number in itertools.count():
            self.note(self.load.write(balancer, board, f"rotation-{number}"), f"a score on {board}: {balancer.last_outcome}")
            if self.is_over.wait(0.02):
                return

    def read(self) -> None:
        while not self.is_over.is_set():
            session = self.sign_in({"device_secret": self.guest})
            self.note("token" in session, session)
            with contextlib.closing(accounts.Connection(HUB, session.get("token", ""), seconds=10)) as balancer:
                for _ in range(10):
                    status, document = balancer.ask("GET", f"/v1/leaderboards/{accounts.BOARDS[0]}/top")
                    self.note(status == 200, document)
                    time.sleep(0.1)


def deploy(cluster: Deployment) -> None:
    """Does what the script `deploy` has systemd do."""
    for index in range(SERVERS):
        cluster.signal(f"nats-{index + 1}", signal.SIGHUP)
    for index in range(len(cluster.hosts)):
        cluster.terminate(f"node-{index + 1}")
        cluster.start_node(index)
        cluster.wait_until_balanced()


def rotate(cluster: Deployment) -> None:
    """The command hands each step to this process, which owns the servers."""
    steps, answers = os.pipe(), os.pipe()
    with subprocess.Popen(
            [cluster.options.laurel, "cluster", "rotate", "--directory", cluster.directory / "cluster", "--overlap-seconds=3",
             f"--deploy-with=echo >/dev/fd/{steps[1]}; read -r answer </dev/fd/{answers[0]}"], pass_fds=[steps[1], answers[0]]) as command:
        os.close(steps[1])
        os.close(answers[0])
        with open(steps[0]) as requests, open(answers[1], "w", buffering=1) as replies:
            for _ in requests:
                deploy(cluster)
                replies.write("\n")
    if command.returncode:
        raise ChildProcessError("laurel cluster rotate has failed")


def is_refused(attempt: Callable[..., object], *arguments: object) -> bool:
    try:
        attempt(*arguments)
    except (OSError, ValueError):
        return True
    return False


def greet(host: str, tls: ssl.SSLContext) -> None:
    """Raises OSError unless the node reads a command from this peer."""
    with socket.create_connection((host, 7947), timeout=5) as plain, tls.wrap_socket(plain, server_hostname=host) as connection:
        connection.sendall(b"*1\r\n$4\r\nPING\r\n")
        if not connection.recv(1):
            raise ConnectionError("closed")


def play(cluster: Deployment, load: accounts.Load) -> None:
    old = shutil.copytree(cluster.folders[0], cluster.directory / "before", ignore=shutil.ignore_patterns("data", "nats"))
    login, operator = cluster.log_login(), cluster.key("operator")
    clients, began = Clients(cluster, load), time.monotonic()
    rotate(cluster)
    clients.is_over.set()
    print(f"all secrets rotated in {time.monotonic() - began:.0f} s, during {clients.count} requests", flush=True)
    # It trusts the new CA, so only the servers can refuse.
    new, former = cluster.tls(cluster.folders[0]), cluster.tls(old)
    for host in (each.address for each in cluster.hosts[:SERVERS]):
        greet(host, new)
        jetstream.request(host, new, cluster.log_login(), "$JS.API.INFO")
        refusals = {
            "certificate": is_refused(greet, host, former),
            "certificate for NATS": is_refused(jetstream.request, host, former, cluster.log_login(), "$JS.API.INFO"),
            "NATS password": is_refused(jetstream.request, host, new, login, "$JS.API.INFO"),
            "pepper": accounts.Connection(host, clients.first_token).ask("GET", f"/v1/leaderboards/{accounts.BOARDS[0]}/top")[0] == 401,
            "operator token": accounts.Connection(host, operator, ADMIN_PORT).ask("GET", "/admin/v1/nodes")[0] == 401,
            "gossip key": (old / "gossip.keys").read_text().split()[1] not in (cluster.folders[0] / "gossip.keys").read_text()}
        load.surprises += [f"{host} still accepts the old {secret}" for secret, is_ended in refusals.items() if not is_ended]
