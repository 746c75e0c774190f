"""Fills a disk or a log with scores."""

import base64
import json
import random

from client import Client


def submit(client: Client, board: str, seed: int, count: int = 500) -> bool:
    """Submits about 1 KB of incompressible data for each of `count` new players. False if there is no space."""
    noise = random.Random(seed)
    updates = [{"leaderboard": board, "user": f"{seed}-{number}", "score": number,
                "metadata": {"noise": base64.b64encode(noise.randbytes(720)).decode()}} for number in range(count)]
    response = json.dumps(client.ask("POST /v1/scores/update", {"updates": updates}))
    assert '"code"' not in response or "no_space" in response, response[:500]
    return "no_space" not in response


def fill(client: Client, board: str) -> None:
    assert not all(submit(client, board, seed) for seed in range(4000)), "2 GB didn't fill it"
