"""Machines as network namespaces on one bridge, which has no route to anything else. Needs root."""

import os
import subprocess
import sys

# The address of the clients and of Postgres.
HUB = "10.77.0.254"


def run(*command: str) -> None:
    subprocess.run(command, check=True)


def isolate() -> None:
    """Runs this program again in new namespaces, so that its mounts, links and filters affect nothing else and end with it."""
    if os.environ.get("FAULTS_ISOLATED") != str(os.getpid()):
        command = ["unshare", "--mount", "--net", *sys.orig_argv]
        os.execvpe("unshare", command, {**os.environ, "FAULTS_ISOLATED": str(os.getpid())})
    run("mount", "--mkdir", "-t", "tmpfs", "netns", "/run/netns")
    run("ip", "link", "set", "lo", "up")
    run("ip", "link", "add", "name", "hub", "up", "address", "02:00:00:00:00:fe", "type", "bridge")
    run("ip", "address", "add", f"{HUB}/24", "dev", "hub")


class Host:
    def __init__(self, number: int) -> None:
        name = f"host-{number}"
        self.address = f"10.77.0.{number}"
        # The prefix of a command that runs on this host.
        self.enter = ["nsenter", f"--net=/run/netns/{name}"]
        run("ip", "netns", "add", name)
        run("ip", "link", "add", "name", name, "up", "master", "hub", "type", "veth", "peer", "name", "eth0", "netns", name)
        run(*self.enter, "ip", "address", "add", f"{self.address}/24", "dev", "eth0")
        for link in ("lo", "eth0"):
            run(*self.enter, "ip", "link", "set", link, "up")

    def drop(self, *matches: str, hooks: tuple[str, ...] = ("input", "output")) -> None:
        """Drops the packets that match any of these nftables expressions, and no others."""
        rules = "".join(f"{match} drop\n" for match in matches)
        chains = "".join(f"chain {hook} {{ type filter hook {hook} priority 0;\n{rules}}}\n" for hook in hooks)
        text = f"table inet faults {{}}\ndelete table inet faults\ntable inet faults {{\n{chains}}}\n"
        subprocess.run([*self.enter, "nft", "-f", "-"], input=text, text=True, check=True)
