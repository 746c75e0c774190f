"""The four checks: no server error, access as documented, equal ranks over HTTP and Redis, and service for another tenant."""

import contextlib
from collections.abc import Iterable, Iterator

from connections import ErrorReply, Response
from laureld import Document
from waiting import eventually

from sweep.boards import RESIDENT, Board
from sweep.listeners import Listeners
from sweep.projects import Project, unique_name

GRANTED = "granted"


class Checks:
    """Collects faults, so that one run reports all of them, each with its first example."""

    def __init__(self, node: Listeners) -> None:
        self.neighbour = Project(node, "neighbour")
        self.faults: dict[str, str] = {}
        self.succeeded: set[str] = set()
        self.operation = self.place = ""
        self.request_count = self.case_count = 0

    def expect(self, condition: object, fault: str, example: object = "") -> None:
        if not condition:
            self.faults.setdefault(f"{self.operation}: {fault}", f"{self.place}: {example!s:.1200}")

    @contextlib.contextmanager
    def case(self, operation: str, project: Project, board: Board | None, may_change: bool = True) -> Iterator[None]:
        """The requests for one operation and one target."""
        self.operation, self.place = operation, str(board or project.id)
        yield
        if board and may_change:
            self.ranks(board)
        self.neighbour_is_served()

    def outcome(self, example: object, *, has_succeeded: bool, is_server_error: bool) -> None:
        self.request_count += 1
        self.expect(not is_server_error, "server error", example)
        if has_succeeded:
            self.succeeded.add(self.operation)

    def response(self, request: object, response: Response) -> Response:
        self.outcome((request, str(response)), has_succeeded=response.status < 300, is_server_error=response.status >= 500)
        return response

    def access(self, who: str, expected: str, found: str, example: object) -> None:
        self.expect(found == expected, f"{who} gets '{found}' instead of '{expected}'", example)

    def reveals_nothing(self, who: str, text: str) -> None:
        self.expect(RESIDENT not in text, f"{who} sees the project's data", text)

    @contextlib.contextmanager
    def unchanged(self, board: Board | None) -> Iterator[None]:
        before = board and board.state()
        yield
        self.expect(before == (board and board.state()), "a caller without access has changed the leaderboard", before)

    def ranks(self, board: Board) -> None:
        project = board.project
        description = project.ask("GET", board.path)
        if description.status == 404:
            self.expect(project.redis.ask("TYPE", board.id) != "zset", "only Redis has the leaderboard")
            return
        if description.json()["version"] == 0 and not board.is_adopted:
            # Redis commands ignore bans on such a set.
            project.lift_bans()
        # Neither a replay nor a deadline may change the ranking between two reads.
        board.replay()
        project.redis.ask("PERSIST", board.id)
        response = project.ask("GET", f"{board.path}/top?limit=20")
        if response.json().get("code") == "ranking_off":
            refusals = project.redis.pipeline([["ZCARD", board.id], ["ZREVRANGE", board.id, "0", "19"], ["ZRANK", board.id, RESIDENT]])
            is_off = all(isinstance(reply, ErrorReply) and "rankings_off" in str(reply) for reply in refusals)
            self.expect(is_off, "Redis reads a ranking that is off", refusals)
            return
        top: Document = {"entries": [], "total": 0} if response.status == 404 else response.json()
        definition = description.json()
        command = "ZREVRANK" if definition["columns"][0]["order"] == "desc" else "ZRANK"
        # HTTP escapes other names, and Redis has no shared ranks.
        ranks = {entry["user"]: place if definition["tie"].startswith("shared") else entry["rank"] - 1
                 for place, entry in enumerate(top["entries"]) if entry["user"].isprintable()}
        replies = project.redis.pipeline([["ZCARD", board.id], *([command, board.id, user] for user in ranks)])
        self.expect(replies == [top["total"], *ranks.values()], "HTTP and Redis disagree on ranks", (replies, top))

    def neighbour_is_served(self) -> None:
        """DBSIZE asks every shard. Writes wait for the disk, so only every tenth check has one."""
        score = self.case_count // 10
        writes = [["ZADD", "probe", "CH", str(score), "ann"]] * (self.case_count % 10 == 0)
        self.case_count += 1
        replies = self.neighbour.redis.pipeline([*writes, ["DBSIZE"]])
        response = self.neighbour.ask("GET", "/v1/leaderboards/probe/rank/ann")
        is_served = all(reply == 1 for reply in replies) and response.json().get("score") == score
        self.expect(is_served, "another tenant isn't served", (replies, str(response)))

    def neighbour_gets_events(self) -> None:
        """All tenants share the feed, which stops at a record that it can't read."""
        self.operation, self.place, name = "waiting for events", self.neighbour.id, unique_name()
        self.neighbour.require("POST", "/v1/leaderboards", {"id": name})
        # Polls, to show that the feed goes on by itself.
        eventually(lambda: self.neighbour.require("GET", f"/v1/events?leaderboard={name}")["events"])
        self.neighbour.require("DELETE", f"/v1/leaderboards/{name}")

    def report(self, operations: Iterable[str]) -> str:
        """Empty if all is well. An operation that never succeeded hasn't been swept: its requests need better arguments."""
        lines = [f"{fault}\n    {example}" for fault, example in self.faults.items()]
        return "\n".join(lines + [f"{operation}: never succeeded" for operation in operations if operation not in self.succeeded])
