"""10,000 projects, each with a key, a leaderboard and ten players. One tenant has every twentieth, and the others have one each."""

import itertools

from server import Listener, expect
from trial import Trial

PLAYER_COUNT = 10


def project(number: int) -> str:
    return f"game-{number:05d}"


def tenant(number: int) -> str:
    return f"studio-{number if number % 20 else 0}"


def play(trial: Trial, keys: list[str]) -> None:
    def enter(api: Listener, number: int) -> None:
        api.headers["X-Api-Key"] = keys[number]
        updates = [{"leaderboard": "race", "user": f"player-{player}", "score": number + player + 1} for player in range(PLAYER_COUNT)]
        results = api.ask("/v1/scores/update", "POST", {"updates": updates})["results"]
        expect("accepted", [result.get("accepted") for result in results], [True] * PLAYER_COUNT)

    trial.node.api.in_parallel(trial.size, enter)


def run(trial: Trial) -> None:
    size = trial.size
    trial.begin()
    node = trial.node
    keys = create(trial)
    with trial.timing("ten scores and their history, each project", size):
        play(trial, keys)
        node.await_history()
    trial.idle(trial.options.idle)
    trial.note_size()
    node.api.headers["X-Api-Key"] = keys[1]
    use(trial)
    trial.look_around("race", "player-7", project(1))
    trial.restart("/v1/leaderboards")
    with trial.timing("ten scores after the start, each project", size):
        play(trial, keys)
    trial.crash("/v1/leaderboards")
    check(trial, keys)


def create(trial: Trial) -> list[str]:
    """Returns the projects' keys."""
    node, size = trial.node, trial.size
    tenants = sorted({tenant(number) for number in range(size)})

    def create_tenant(admin: Listener, number: int) -> None:
        admin.ask("/admin/v1/tenants", "POST", {"id": tenants[number], "name": "Studio", "plan": "unlimited"})

    def create_project(admin: Listener, number: int) -> None:
        admin.ask(f"/admin/v1/tenants/{tenant(number)}/projects", "POST", {"id": project(number), "name": "Game"})

    def create_key(admin: Listener, number: int) -> str:
        wish = {"name": "Key", "scopes": ["read", "write", "admin"]}
        return str(admin.ask(f"/admin/v1/projects/{project(number)}/keys", "POST", wish)["key"])

    def create_leaderboard(api: Listener, number: int) -> None:
        api.headers["X-Api-Key"] = keys[number]
        api.ask("/v1/leaderboards", "POST", {"id": "race", "columns": [{"type": "integer", "operator": "sum"}]})

    with trial.timing("create a tenant", len(tenants)):
        node.admin.in_parallel(len(tenants), create_tenant)
    with trial.timing("create a project", size):
        node.admin.in_parallel(size, create_project)
    with trial.timing("create a key", size):
        keys = node.admin.in_parallel(size, create_key)
    with trial.timing("create a leaderboard", size):
        node.api.in_parallel(size, create_leaderboard)
    return keys


def use(trial: Trial) -> None:
    node, admin, size = trial.node, trial.node.admin, trial.size
    trial.read(node.api, "/v1/leaderboards/race/top", "first page of a ranking")
    trial.read(node.api, "/v1/leaderboards")
    for items in ["projects", "tenants"]:
        trial.read(admin, f"/admin/v1/{items}?limit=100", f"{items}, first page")
        trial.read(admin, admin.walk(f"/admin/v1/{items}?limit=100", "items")[1], f"{items}, last page")
    for path in ["projects?tenant=studio-1", "audit?tenant=studio-1", "tenants/studio-1/statements/current", "tenants/studio-1/budgets"]:
        trial.read(admin, f"/admin/v1/{path}", f"admin `{path}`")
    for path in ["statements/current", "tenants/studio-0/statements/current", "backup/control"]:
        trial.read(admin, f"/admin/v1/{path}", f"admin `{path}`, each project", size)
    trial.read(node.metrics, "/metrics/projects", "`/metrics/projects`, each project", size)
    numbers = itertools.count()
    settings = f"/admin/v1/projects/{project(0)}/settings"
    trial.repeat("change a setting", lambda: admin.ask(settings, "PATCH", {"cors_origins": [f"https://{next(numbers)}.example"]}))
    node.sign_in()
    trial.read(node.dashboard, "/", "dashboard, entrance")
    trial.read(node.dashboard, f"/p/{project(size - 1)}", "dashboard of the last project")
    trial.read(node.dashboard, f"/p/{project(0)}/plan", "dashboard `/plan` of the large tenant, each project", size)


def check(trial: Trial, keys: list[str]) -> None:
    node = trial.node
    listed = [item["id"] for item in node.admin.walk("/admin/v1/projects?limit=1000", "items")[0]]
    expect("projects", listed, ["default", *map(project, range(trial.size))])

    def check_ranking(api: Listener, number: int) -> None:
        api.headers["X-Api-Key"] = keys[number]
        found = [(entry["user"], entry["score"]) for entry in api.ask("/v1/leaderboards/race/top")["entries"]]
        expect(project(number), found, [(f"player-{player}", 2 * (number + player + 1)) for player in reversed(range(PLAYER_COUNT))])

    node.api.in_parallel(trial.size, check_ranking)
    node.await_history()
    for number in range(0, trial.size, 50):
        expect(f"scores in the history of {project(number)}", node.counted_scores(project(number)), 2 * PLAYER_COUNT)
        usage = node.admin.ask(f"/admin/v1/projects/{project(number)}/usage")["now"]
        expect(f"usage of {project(number)}", usage["scores_accepted"], 2 * PLAYER_COUNT)
