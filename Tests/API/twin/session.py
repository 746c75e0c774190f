"""One seed's project on a real server and in the model, and the comparison of their responses."""

import base64
import contextlib
import json
import re
import threading
import time
from collections import Counter
from collections.abc import Callable, Iterator
from random import Random
from typing import Any

from guests import SIGN_IN
from laureld import Document
from player_tokens import SECRET, token
from servers import Standalone
from waiting import eventually

from twin.accounts import Accounts, Bans
from twin.board import Board
from twin.comparison import difference, trimmed
from twin.definitions import (
    EXTRA_FEATURES,
    FEATURES,
    FIRST_LEVEL_SEED,
    FIRST_RUN_SEED,
    LATE_LEVEL_FEATURES,
    LEVEL_FEATURES,
    MANAGING_FEATURES,
    START,
    TICKET_FEATURES,
    TIES,
    WINNER_FEATURES,
    challenge_rules,
    definition,
    has_cars,
    managing_rules,
    winner_rules,
    with_runs,
)
from twin.entries import RefusedError, text
from twin.project_client import ProjectClient
from twin.replays import Replay
from twin.runs import RunBoard
from twin.seasons import MOMENT, OFFLINE_AGE, Season

USERS = ["ann", "bob", "cid", "dan", "eva", "fay", "gus", "hal"]
NAMES = re.compile(rf"\b({'|'.join(USERS)}|_guest:\w+|_club:\w)\b")
NOISE = re.compile(r"(?<=_guest:\w{4})[-\w]{32}|(?<=id_token:)[-.\w]+|(?<=lrl_device_)[-\w]+|(?<=attachment:)[+/=\w]+")
RANKED_READS = re.compile(r"GET /(top$|rank/|around/)")
# The admin API takes 100 connections, and a batch can have more seeds.
WAITING_SEEDS = threading.Semaphore(64)


class MismatchError(AssertionError):
    """The first line of its message has the request and the difference."""


def brief(value: object) -> str:
    return json.dumps(value, separators=(",", ":")).replace('"', "")


def outcome(model: Callable[[], Document | None]) -> Document:
    try:
        return model() or {}
    except RefusedError as refusal:
        return {"code": str(refusal)}


class Session:
    """`seen` counts the outcomes that occurred. `name` and `user` are those of the present step."""

    client: ProjectClient
    second_client: ProjectClient
    step = "begin"

    def __init__(self, server: Standalone, seed: int, without: set[str]) -> None:
        self.server, self.seed, self.without, self.chance = server, seed, without, Random(seed)
        self.sampling = Random(seed)
        """Chooses checks, so that they don't affect the steps."""
        # Swarm testing: each seed omits some features, so that the others meet more often.
        self.features = {name for name in FEATURES if self.chance.random() < 0.7} - without
        self.extras = Random(f"extras {seed}")
        self.features |= {name for name in EXTRA_FEATURES if self.extras.random() < 0.7} - without
        if seed >= FIRST_LEVEL_SEED and "levels" not in without and not server.has_small_limits:
            self.features |= set(LEVEL_FEATURES[:Random(f"levels {seed}").randint(1, 2)]) - without
        if seed >= FIRST_RUN_SEED and "runs" not in without and not server.has_small_limits:
            added, self.without = with_runs(seed, without)
            self.features = (self.features | added) - self.without
        self.naming = Random(f"winners {seed}")
        """Chooses what concerns the names of rankings and the list of winners."""
        self.features |= {name for name in WINNER_FEATURES if self.naming.random() < 0.7} - without
        self.managing = Random(f"managing {seed}")
        """Chooses what concerns corrections, declared levels, championship rules and adjustments."""
        self.features |= {name for name in MANAGING_FEATURES if self.managing.random() < 0.8 and "levels" in self.features} - without
        self.playing = Random(f"tickets {seed}")
        """Chooses what concerns reopened runs, builds at the start and daily challenges."""
        self.features |= {name for name in TICKET_FEATURES if self.playing.random() < 0.75 and "runs" in self.features} - without
        self.crossing = Random(f"tyres {seed}")
        """Chooses what concerns the second run dimension."""
        self.features |= {name for name in LATE_LEVEL_FEATURES if self.crossing.random() < 0.5 and "levels" in self.features} - without
        self.blocking = Random(f"blocks {seed}")
        """Chooses blocks, so that they don't affect the other steps."""
        self.history = self.chance.choice(["all", "all", "all", "changes", "changes", "none"])
        self.users = USERS[:self.chance.choice([8] if "unverified" in self.features else [4, 6, 8])]
        self.project, self.now, self.name, self.user = f"seed-{seed}", START, "race", "ann"
        self.seen: Counter[str] = Counter()
        self.banned, self.accounts = Bans(), Accounts()
        self.stand_ins: dict[str, str] = {}
        """By the pseudonyms that the server has revealed."""
        self.boards: dict[str, Board] = {}
        self.replays: dict[str, Replay] = {}
        self.audited: Counter[str] = Counter()
        self.log: list[tuple[str, object]] = []
        """The requests that changed something, with their bodies."""
        self.count = 0
        """Of generated scores."""

    def create_project(self) -> None:
        project, administer = self.project, self.server.administer
        administer("POST /tenants", {"id": project, "name": project, "plan": "unlimited"})
        administer(f"POST /tenants/{project}/projects", {"id": project, "name": project, "environment": "test"})
        signer = {"id": "k", "algorithm": "HS256", "material": base64.b64encode(SECRET.encode()).decode()}
        has_tokens = self.features & {"tokens", "guests"}
        tokens = {"player_tokens": {"keys": [signer], "offline_seconds_max": OFFLINE_AGE.seconds}} if has_tokens else {}
        names = {"unique": self.seed % 2 == 1, "blocked_words": ["admin"]}
        administer(f"PATCH /projects/{project}/settings", {"history": self.history, "names": names, **tokens, **SIGN_IN})
        if self.server.has_small_limits:
            # The model has no storage shares, which a guest reaches only there.
            administer(f"PATCH /projects/{project}/settings", {"fair_shares": False})
        self.publishable_key = administer(f"POST /projects/{project}/keys", {"name": "game", "scopes": ["publishable"]})["key"]
        self.key = administer(f"POST /projects/{project}/keys", {"name": "twin", "scopes": ["read", "write", "admin"]})["key"]
        self.log.append((f"history={self.history}", None))

    def create_board(self, name: str) -> None:
        # With dense ranks, a score can move others up, which the server might notice in the middle of a step.
        ties = [tie for tie in TIES if tie != "shared_dense" or "unverified" not in self.features]
        made = definition(self.chance, name, self.chance.choice(ties), self.features)
        made |= challenge_rules(self.playing, made, self.features)
        made |= winner_rules(self.naming, made, self.features, is_new=True)
        made |= managing_rules(self.managing, made, self.features)
        # A leaderboard with snapshots can't be replayed.
        has_snapshots = "snapshots" in self.features and not self.may_replay(made)
        model = RunBoard if "runs" in made else Board
        self.name, self.boards[name] = name, model(made, self.banned, self.history, self.seen, has_snapshots=has_snapshots)
        self.board.has_small_limits = self.server.has_small_limits
        body = made | {"windows": made["windows"] + self.board.snapshots.rules}
        self.check("POST /v1/leaderboards", lambda: {"id": name}, json.loads(json.dumps(body)))

    def may_replay(self, made: Document) -> bool:
        return "replays" in self.features and ("levels" in self.features or not has_cars(made))

    def credential(self, user: str) -> str | None:
        """The player's own token, if they have one."""
        if user.startswith("_"):
            return device.token if (device := self.accounts.device(user)) else None
        return token(user, project=self.project) if "tokens" in self.features else None

    @contextlib.contextmanager
    def linked_ids(self) -> Iterator[None]:
        """Meanwhile, requests may name guests by their logins, which must make no difference."""
        if self.accounts.players and self.extras.random() < 0.4:
            self.client.aliases = {user: login for login, user in self.accounts.players.items() if user != login}
            self.seen["named by a linked ID"] += self.user in self.client.aliases
        yield
        self.client.aliases = {}

    def pause(self) -> None:
        """The model orders by time alone, so the server must not give two writes the same."""
        if (rest := self.client.written_at + MOMENT.total_seconds() - time.monotonic()) > 0:
            time.sleep(rest)

    @property
    def board(self) -> Board:
        return self.boards[self.name]

    def target(self, request: str, **query: object) -> str:
        """A path that doesn't start with /v1 is below the present leaderboard."""
        if " /v1" not in request:
            method, _, path = request.partition(" ")
            request = f"{method} /v1/leaderboards/{self.name}{path}"
        parameters = query and "&".join([f"{name}={value}" for name, value in query.items() if value is not None])
        return f"{request}?{parameters}" if parameters else request

    def ask(self, request: str, body: object = None, *, key: str | None = None, once: str | None = None, **query: object) -> Document:
        response = self.client.ask(target := self.target(request, **query), body, key=key, once=once)
        if not request.startswith("GET") and "/ranks" not in request and "status" not in response and "replayed" not in response:
            self.log.append((target + " as the player" * bool(key) + " by linked IDs" * bool(self.client.aliases), body))
        return response

    def compare(self, request: str, response: Document, expected: Document, body: object = None) -> None:
        self.seen[expected.get("code", "success")] += 1
        if problem := difference(response, {"code": None} | expected):
            raise MismatchError(f"{request} {problem} {brief(body) if body else ''}\n"
                                f"  server: {brief(trimmed(response, expected))}\n  model:  {brief(expected)}")

    def check(self, request: str, model: Callable[[], Document | None], body: object = None, *, key: str | None = None,
              once: str | None = None, **query: Any) -> Document:
        expected, query = outcome(model), self.respelled(query)
        if RANKED_READS.match(request) and "code" not in expected:
            expected = {"ranking": query.get("ranking")} | expected
        target = self.target(request, **query)
        self.compare(target, response := self.ask(target, body, key=key, once=once), expected, body)
        return response

    def respelled(self, query: Document) -> Document:
        """Sometimes with `ranking` in place of its old spellings."""
        name = "standings" if query.get("standings") else query.get("dimension")
        if not name or "winners" not in self.features or self.naming.random() < 0.5:
            return query
        self.seen["ranking respelled"] += 1
        return query | {"standings": None, "dimension": None, "ranking": name}

    def catch_up(self, *work: str) -> None:
        """Waits for the other seeds' work of these kinds too. Interruptions come between rounds, when no seed waits."""
        with WAITING_SEEDS:
            self.server.catch_up(*work)

    def wait_until(self, problem: Callable[[], str | None], *work: str) -> None:
        """Catches up with `work` if there is a problem. Then polls, for caches and for the checks of runs, which rest between steps."""
        if work:
            if not problem():
                return
            self.catch_up(*work)
        found: str | None = None

        def is_solved() -> bool:
            nonlocal found
            return not (found := problem())

        eventually(is_solved, lambda: str(found), costly=True)

    def pages(self, request: str, field: str, limit: int = 1000, **query: Any) -> list[Document]:
        pages = [self.check(request, dict, limit=limit, **query)]
        while pages[-1].get("more", pages[-1]["next"]):
            pages.append(self.check(request, dict, limit=limit, cursor=pages[-1]["next"], **query))
        return [item for page in pages for item in page[field]]

    def some_season(self) -> tuple[Season, str | None]:
        """One of the latest seasons, and how a query names it."""
        window = self.chance.choice(list(self.board.windows.values()))
        if "from" in window.rule and not window.seasons[0].seals_at:
            window = self.board.windows["day"]
        season, back = window.at(self.now), 0 if "from" in window.rule else self.chance.choice([0, 0, 1, 1, 1, 2])
        for _ in range(back):
            season = window.before(season)
        return season, self.chance.choice([season.id, ["current" if "every" in window.rule else season.id, "previous", season.id][back]])

    def story(self, problem: str, *, is_full: bool) -> str:
        """The short form omits other leaderboards, and the scores of players whom the difference doesn't name."""
        users, others = set(NAMES.findall(problem.partition("\n")[0])), self.boards.keys() - {self.name}
        lines: list[str] = []
        for request, body in self.log:
            line = f"{request.replace('/v1/leaderboards/', '')} {'' if body is None else brief(body)}"
            if not is_full:
                if any(other in line for other in others) and not re.search(rf"\b{self.name}\b", line):
                    continue
                if re.search("/scores/|/memberships/|/players/", request) and not users.intersection(NAMES.findall(line)):
                    continue
                if "/clock" in line and "/clock" in lines[-1]:
                    lines.pop()
            lines.append(line)
        if not is_full and len(lines) > 30:
            lines[2:-25] = [f"({len(lines) - 27} more; --full shows all)"]
        return NOISE.sub("", "\n    ".join([f"seed {self.seed} at {text(self.now)}: {problem}", *lines]))
