"""Postgres comes back empty, foreign or older."""

import contextlib

from drill import Drill, on_own_stage
from ports import free_port
from processes import run
from servers import Cluster
from shared_cluster import post


@on_own_stage
def changed(drill: Drill) -> None:
    server = drill.stack.enter_context(contextlib.closing(Cluster(drill.directory)))
    server.database = free_port()
    server.start_postgres()
    url = f"postgres://postgres@127.0.0.1:{server.database}"
    settings = f"control={url}/laurel", f"history={url}/laurel"

    def sql(*statements: str, database: str = "postgres") -> None:
        run(server.tools / "psql", "-Xv", "ON_ERROR_STOP=1", *(f"-c{each}" for each in statements), f"{url}/{database}")

    def replace(template: str) -> None:
        sql("DROP DATABASE IF EXISTS laurel (FORCE)", f"CREATE DATABASE laurel TEMPLATE {template}")

    replace("template0")
    drill.start_node(*settings).stop()
    sql("CREATE DATABASE older TEMPLATE laurel", "CREATE DATABASE other TEMPLATE laurel")
    sql("UPDATE tenants SET created_at = 7", "UPDATE history_owner SET installation = 7", database="other")
    key = (drill.start_node(*settings).data / "admin.key").read_text().strip()
    drill.settle()
    post(drill.listeners["http"], key, "leaderboards", {"id": "race"})
    post(drill.listeners["http"], key, "scores/update", {"leaderboard": "race", "user": "ann", "score": 1})

    def has_event() -> bool:
        return "score.changed" in drill.laurel("feed tail default --once --since 2020-01-01T00:00:00Z")

    drill.wait(has_event, "the history has the score")
    drill.laurel("tenants create --name Studio", check=True)
    for template, cause in (("template0", "is empty"), ("other", "another installation"), ("older", "has lost")):
        replace(template)
        drill.expect("DatabaseChanged", doctor=[f"^control .*{cause}", f"^history .*{cause}"])
    drill.wait(has_event, "the history has the score again")
    drill.laurel("databases accept-loss", check=True)
