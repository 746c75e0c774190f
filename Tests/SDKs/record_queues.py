#!/usr/bin/env python3
"""Prints the files that today's SDKs leave in an offline queue, for the tests of all later ones.

    record_queues.py >../Golden/RELEASE/queues.json
"""

import json

from languages import SDKS
from sdk_driver import Driver
from stage import SUM, Stage

AT = 1_700_000_000_123


def record(stage: Stage, client: str) -> dict[str, str]:
    """One score whose answer was lost, and four that were never sent.

    The third of them has the device's time and an attachment. The last is a run on a level, with a placeholder for its ticket.
    """
    store = stage.folder / client
    store.mkdir()
    stage.create("race", SUM)
    stage.create("best")
    stage.proxy.otherwise = lambda seen: "lose" if seen.body else "pass"
    with Driver(client, {"url": stage.proxy.url, "store": str(store), "key": stage.key}) as driver:
        driver.call("enqueue", board="best", user="bob", score="1.5", at=AT)
        stage.assertEqual(driver.call("flush")["error"], "network")
        driver.call("enqueue", user="änn", score="5", at=AT)
        driver.call("enqueue", user="änn", score="7", at=AT, metadata={"car": "rød"}, build="1.0")
        driver.call("enqueue", board="best", user="cy", score="1", attachment="Z2hvc3Q=")
        driver.call("enqueue", board="laps", user="dee", score="9", at=AT, dimensions={"track": "alps"}, run="TICKET")
        driver.end()
    return {file.name: file.read_bytes().decode() for file in sorted(store.iterdir())}


def main() -> None:
    stage = Stage()
    try:
        stage.setUp()
        print(json.dumps({client: record(stage, client) for client in SDKS}, indent=4))
    finally:
        stage.doCleanups()


if __name__ == "__main__":
    main()
