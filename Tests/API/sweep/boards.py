"""The kinds of leaderboards. Each has its kind as its id, and is rebuilt after requests have changed it."""

from typing import Any

from laureld import Document
from waiting import eventually

from sweep.projects import Project

KINDS = ["contest", "empty", "all-hidden", "sorted-set", "recreated", "replaying", "extreme", "missing"]
PLAYER = "ann"
# No request names this user, so a response that does has read the project's data.
RESIDENT = "resident"
SCORES = {PLAYER: 30, "bob": 20, RESIDENT: 20}
DEFINITION: Document = {"windows": [{"name": "weekly", "every": "week"}], "dimensions": ["clan"]}
CONTEST: Document = DEFINITION | {
    "columns": [{"type": "integer", "operator": "sum"}], "tournament": {"attempts": 1000}, "groups": [{"dimension": "clan"}],
    "rewards": [{"name": "gold", "rank": 1}, {"name": "silver", "rank": 2, "min_score": 1}]}
EVENT = {"name": "launch", "from": "2090-01-01T00:00:00Z", "until": "2090-02-01T00:00:00Z"}

# These kinds have a run that waits, so that every operation and page meets one.
RUNS: Document = {"all-hidden": {"verify": {"by": "moderator"}}, "recreated": {"verify": {"by": "server", "top": 1}}}


class Board:
    def __init__(self, project: Project, kind: str) -> None:
        self.project, self.id, self.path = project, kind, f"/v1/leaderboards/{kind}"
        self.slug, self.index = f"{project.tenant}-{kind}", KINDS.index(kind)
        self.is_adopted = kind == "sorted-set" and project.environment == "test"
        self.build()

    def __str__(self) -> str:
        return f"{self.project.id}/{self.id}"

    def state(self) -> tuple[object, ...]:
        top = self.project.ask("GET", f"{self.path}/top").json()
        return (self.project.redis.ask("PEXPIRETIME", self.id), self.project.ask("GET", self.path).json().get("version"),
                [(entry["user"], entry["score"]) for entry in top.get("entries", [])], self.replay().get("id"),
                self.id in RUNS and self.project.ask("GET", f"{self.path}/runs").json().get("runs"))

    def restore(self) -> None:
        if self.state() != self.built:
            self.build()

    def replay(self) -> Any:
        """Its replay, once that is at rest. Empty if it has none."""
        def find() -> Any:
            replays = self.project.ask("GET", f"{self.path}/replays").json().get("replays") or [{}]
            return replays[0].get("state") not in ("filling", "adopting", "undoing") and replays

        return self.project.node.result_of(find, "feed", "replays")[0]

    def score_id(self) -> str:
        """The ID of one of the player's scores. Only the contest waits for the history."""
        def find() -> Any:
            return self.project.ask("GET", f"{self.path}/scores/{PLAYER}").json().get("scores")

        scores = self.project.node.result_of(find, "feed") if self.id == "contest" else find()
        return str(scores[-1]["id"]) if scores else "evt_0_1_0_c0_00000001"

    def build(self) -> None:
        self.delete()
        match self.id:
            case "contest":
                self.create(CONTEST)
                self.play()
                self.end_season()
                self.play()
            case "empty":
                self.create(CONTEST | {"windows": [*CONTEST["windows"], EVENT], "dimensions": ["clan", {"name": "track", "of": "run"}]})
            case "all-hidden":
                self.create(CONTEST | {"hold_claims": "confirmation"})
                self.play()
                self.end_season()
                result = f"{self.path}/result?window=weekly"
                self.project.node.result_of(lambda: self.project.require("GET", result)["held_seasons"], "due_work")
                self.play()
                for user in SCORES:
                    self.project.require("PUT", f"{self.path}/hidden/{user}")
            case "sorted-set":
                if self.is_adopted:
                    self.project.require("PUT", "/v1/adoptions/sorted-*", {"order": "desc"})
                    self.project.require("DELETE", f"{self.path}/hidden/{PLAYER}")
                assert self.project.redis.ask("ZADD", self.id, "inf", PLAYER, "2", RESIDENT, "2", "", "-inf", "long" * 80) == 4
            case "extreme":
                self.create(CONTEST | {"title": "<é>" * 33, "columns": [CONTEST["columns"][0] | {"format": "duration_s"}]})
                self.play({PLAYER: 2**63 - 1, RESIDENT: 2**63 - 1, "é" * 127: -(2**63)})
            case "recreated":
                self.create(CONTEST)
                self.play()
                self.delete()
                self.create(DEFINITION | {"columns": [{"order": "asc", "decimals": 2}],
                                          "windows": [{"name": "weekly", "every": "week", "snapshots": 2}]})
                self.play()
            case "replaying":
                self.create(DEFINITION)
                self.play()
                self.project.require("POST", f"{self.path}/replays", {"tie": "last"})
                assert self.replay()["state"] == "ready", self.replay()
        if self.id in RUNS:
            self.project.require("PATCH", self.path, {"runs": RUNS[self.id]})
            assert self.make_run(RESIDENT), f"{self} has no waiting run"
        self.built = self.state()

    def make_run(self, user: str) -> str | None:
        """Returns its ID, if it waits for a verdict."""
        ticket = self.project.ask("POST", f"{self.path}/runs", {"user": user}).json().get("ticket", "none")
        score = {"leaderboard": self.id, "user": user, "score": 1, "run": ticket, "attachment": "Z2hvc3Q=",
                 "metadata": {"video": "https://video.example/<é>"}}
        run: str | None = self.project.ask("POST", "/v1/scores/update", score).json().get("run")
        return run

    def delete(self) -> None:
        self.project.ask("DELETE", self.path)
        self.project.redis.ask("DEL", self.id)

    def create(self, definition: Document) -> None:
        self.project.require("POST", "/v1/leaderboards", {"id": self.id, **definition})

    def end_season(self) -> None:
        season = self.project.require("GET", f"{self.path}/tournament")["season"]
        self.project.require("POST", f"{self.path}/seasons/end?window=weekly&season={season}")
        # It ends in the next millisecond.
        eventually(lambda: self.project.require("GET", f"{self.path}/tournament")["season"] != season)

    def play(self, scores: dict[str, int] = SCORES) -> None:
        updates = [{"leaderboard": self.id, "user": user, "score": score, "dimensions": {"clan": "owls"}} for user, score in scores.items()]
        results = self.project.require("POST", "/v1/scores/update", {"updates": updates})["results"]
        assert all("code" not in result for result in results), results


def make_boards(project: Project) -> list[Board]:
    return [Board(project, kind) for kind in KINDS]
