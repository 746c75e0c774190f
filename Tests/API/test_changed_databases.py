"""Databases that come back empty, older or foreign: SQLite files, a promoted standby, and a cluster's Postgres."""

import contextlib
import json
import os
import re
import shutil
import signal
import sqlite3
import tempfile
import unittest
from pathlib import Path

from client import Client
from laureld import Document
from ports import free_port
from processes import run
from servers import Cluster, Standalone
from waiting import PATIENCE, eventually

OWNER = "postgres" if os.getuid() == 0 else None


class Changed(unittest.TestCase):
    servers: Standalone

    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory(prefix="laurel-changed-")))

    def begin(self, servers: Standalone) -> None:
        self.servers = self.enterContext(contextlib.closing(servers))
        servers.open()
        self.key = self.make_key()
        eventually(lambda: "id" in self.ask("POST /v1/leaderboards", {"id": "game"}))
        self.store("ann")

    def make_key(self) -> Document:
        return self.servers.administer("POST /projects/default/keys", {"name": "game", "scopes": ["read", "write", "admin"]})

    def ask(self, request: str, body: object = None, key: Document | None = None) -> Document:
        with contextlib.closing(Client(self.servers.ports[0], (key or self.key)["key"])) as client:
            client.send(request, body)
            return client.receive()

    def works(self, key: Document) -> bool:
        return "entries" in self.ask("GET /v1/leaderboards/game/top", key=key)

    def score(self, user: str) -> None:
        eventually(lambda: "rank" in self.ask("POST /v1/scores/update", {"leaderboard": "game", "user": user, "score": 1}))

    def scorers(self) -> list[str]:
        return [event["data"]["user"] for event in self.ask("GET /v1/events?type=score.changed").get("events", [])]

    def store(self, user: str) -> None:
        self.score(user)
        self.servers.catch_up("feed")
        self.assertIn(user, self.scorers())

    def reported(self, *causes: str) -> None:
        eventually(lambda: all(cause in str(self.servers.administer("GET /diagnostics")) for cause in causes))

    def accept(self, *losses: str) -> None:
        self.assertEqual(self.servers.administer("POST /databases/accept-loss")["accepted"], list(losses))

    def refused(self, cause: str) -> str:
        """Returns the installation that the message offers to give up."""
        self.servers.launch("refused", *self.servers.arguments(0))
        self.assertEqual(self.servers.processes["refused"].wait(PATIENCE), 1)
        del self.servers.processes["refused"]
        message = (self.folder / "refused.log").read_text()
        (self.folder / "refused.log").unlink()
        self.assertIn(cause, message)
        return str(re.findall(r"lost-installation=(\d+)", message)[0])


class Files(Changed):
    def setUp(self) -> None:
        super().setUp()
        self.begin(Standalone(self.folder))
        self.data = self.servers.data(0)

    def save(self, name: str, change: str = "") -> None:
        with contextlib.closing(sqlite3.connect(self.data / name)) as live, contextlib.closing(sqlite3.connect(self.folder / name)) as copy:
            live.backup(copy)
            copy.executescript(change)

    def remove(self, name: str) -> None:
        for file in self.data.glob(name + "*"):
            file.unlink()

    def put_back(self, name: str) -> None:
        self.remove(name)
        shutil.copy(self.folder / name, self.data)

    def test_a_missing_or_foreign_file_stops_the_start_until_it_is_given_up(self) -> None:
        self.save("control.sqlite", "UPDATE tenants SET created_at = 7")
        self.remove("control.sqlite")
        self.reported("control.sqlite was deleted or replaced")
        self.servers.stop(signal.SIGKILL)
        own = self.refused("control.sqlite is missing")
        self.assertFalse((self.data / "control.sqlite").exists())
        self.put_back("control.sqlite")
        self.servers.extra_settings[0] = {"lost-installation": 7}
        self.assertEqual(self.refused("control database belongs to another installation (7)"), own)
        self.remove("control.sqlite")
        self.servers.extra_settings[0] = {"lost-installation": own}
        self.servers.start()
        self.key = self.make_key()
        self.assertEqual(self.scorers(), ["ann"])
        self.accept()
        self.save("history.sqlite", "UPDATE history_owner SET installation = 7")
        self.servers.stop(signal.SIGTERM)
        self.put_back("history.sqlite")
        self.refused("history database belongs to another installation (7)")

    def test_older_files_are_reported_and_nothing_is_purged_until_the_loss_is_accepted(self) -> None:
        administer = self.servers.administer
        administer("POST /tenants/default/projects", {"id": "racer", "name": "Racer"})
        administer("DELETE /projects/racer")
        self.servers.kill()
        self.accept()
        self.save("control.sqlite")
        self.save("history.sqlite")
        administer("POST /projects/racer/undelete")
        self.store("bob")
        self.servers.stop(signal.SIGTERM)
        self.put_back("control.sqlite")
        self.put_back("history.sqlite")
        self.servers.extra_settings[0] = {"purge-after-seconds": 0}
        self.servers.start()
        self.servers.catch_up("feed")
        self.assertEqual(self.scorers(), ["ann", "bob"])
        eventually(lambda: "lost its latest events" in (self.folder / "node-0.log").read_text())
        self.servers.restart()
        self.reported("control database has lost changes", "history has lost its latest events")
        self.assertNotIn("project.purge", str(administer("GET /audit")))
        self.accept("older_control", "older_history")
        self.servers.catch_up("retention")
        self.assertIn("project.purge", str(administer("GET /audit")))
        self.accept()

    def test_a_missing_history_is_refilled_or_gets_gaps_and_stays_out_of_backups(self) -> None:
        self.servers.stop(signal.SIGTERM)
        self.remove("history.sqlite")
        self.servers.start()
        self.servers.catch_up("feed")
        self.assertEqual(self.scorers(), ["ann"])
        self.assertEqual(self.servers.administer("GET /feed")["gaps"], [])
        self.reported("history was found empty")
        self.assertRaisesRegex(AssertionError, "history", self.servers.operate, "backup", self.folder / "early")
        self.servers.operate("databases", "accept-loss")
        # A restored log lacks the earlier records.
        self.servers.restore()
        self.accept()
        self.data = self.servers.data(0)
        self.store("eve")
        with contextlib.closing(sqlite3.connect(self.data / "history.sqlite", timeout=PATIENCE)) as history:
            history.execute("CREATE TRIGGER stall BEFORE UPDATE ON history_places BEGIN SELECT RAISE(ABORT, 'down'); END")
        self.score("bob")
        eventually(lambda: self.servers.administer("GET /feed")["problem"])
        self.servers.stop(signal.SIGTERM)
        self.remove("history.sqlite")
        self.servers.start()
        self.servers.catch_up("feed")
        self.assertEqual(self.scorers(), ["bob"])
        self.assertEqual({(gap["first_record"], gap["reason"]) for gap in self.servers.administer("GET /feed")["gaps"]}, {(1, "cut")})


class Postgres(Changed):
    def sql(self, port: int, *statements: str, database: str = "postgres") -> str:
        url = f"postgres://postgres@127.0.0.1:{port}/{database}"
        return run(self.postgres.tools / "psql", "-XAtv", "ON_ERROR_STOP=1", *(f"-c{each}" for each in statements), url).strip()

    def start_postgres(self) -> int:
        self.postgres: Cluster = self.enterContext(contextlib.closing(Cluster(self.folder)))
        self.postgres.database = free_port()
        self.postgres.start_postgres()
        return self.postgres.database

    def begin_at(self, url: str) -> None:
        node = Standalone(self.folder)
        node.extra_settings[0] = {"control": url, "history": url}
        self.begin(node)

    def test_a_failover_to_a_lagging_standby(self) -> None:
        primary = self.start_postgres()
        (self.folder / "standby").mkdir()
        standby = self.enterContext(contextlib.closing(Cluster(self.folder / "standby")))
        standby.folder.chmod(0o1777)
        standby.database, standby.tools = free_port(), self.postgres.tools
        run(standby.tools / "pg_basebackup", "-RN", "-cfast", "-h127.0.0.1", f"-p{primary}", "-Upostgres", "-Dpostgres",
            cwd=standby.folder, user=OWNER)
        standby.resume_postgres()
        self.begin_at(f"postgres://postgres@127.0.0.1:{standby.database},127.0.0.1:{primary}/postgres?target_session_attrs=read-write")
        revoked, leaked = self.make_key(), self.make_key()
        position = self.sql(primary, "SELECT pg_current_wal_flush_lsn()")
        eventually(lambda: self.sql(standby.database, f"SELECT pg_last_wal_replay_lsn() >= '{position}'") == "t")
        self.sql(standby.database, "ALTER SYSTEM SET primary_conninfo = ''", "SELECT pg_reload_conf()")
        eventually(lambda: self.sql(primary, "SELECT count(*) FROM pg_stat_replication") == "0")
        lost = self.make_key()
        self.servers.administer(f"POST /keys/{revoked['id']}/revoke")
        self.store("bob")

        self.postgres.close()
        self.sql(standby.database, "SELECT pg_promote()")
        self.reported("control database has lost changes", "history has lost its latest events")
        self.servers.catch_up("feed")
        self.assertEqual(self.scorers(), ["ann", "bob"])
        self.servers.administer(f"POST /keys/{leaked['id']}/revoke")
        self.assertEqual([self.works(key) for key in (lost, revoked, leaked, self.make_key())], [False, False, False, True])
        self.accept("older_control", "older_history")
        self.accept()

    def test_a_dump_is_not_used_until_it_has_loaded(self) -> None:
        port, dump = self.start_postgres(), self.folder / "dump"
        self.sql(port, "CREATE DATABASE own")
        self.sql(port, "CREATE TABLE history_notes (note TEXT)", database="own")
        self.begin_at(url := f"postgres://postgres@127.0.0.1:{port}/own")
        run(self.postgres.tools / "pg_dump", "-Fc", "-f", dump, url)
        items = run(self.postgres.tools / "pg_restore", "-l", dump).splitlines()
        # With --jobs, the largest tables finish last.
        late = [item for item in items if re.search("(DATA|CONSTRAINT|INDEX) public (api_keys|history_boards)", item)]

        def load(part: list[str]) -> None:
            (self.folder / "items").write_text("\n".join(part))
            run(self.postgres.tools / "pg_restore", "-L", self.folder / "items", "-d", url, dump)

        lost = self.make_key()
        self.sql(port, "DROP DATABASE own (FORCE)", "CREATE DATABASE own")
        self.reported("control database is empty", "history database is empty")
        load([item for item in items if item not in late])
        with contextlib.closing(Client(self.servers.admin, (self.servers.data(0) / "operator.key").read_text().strip())) as admin:
            def refusal() -> str:
                admin.send("POST /admin/v1/projects/default/keys", {"name": "early", "scopes": ["read"]})
                self.assertIn("code", response := admin.receive())
                return str(response)

            eventually(lambda: "api_keys has no primary key" in refusal())
        self.score("bob")
        self.assertNotIn("events", self.ask("GET /v1/events"))
        load(late)
        self.reported("control database has lost changes")
        eventually(lambda: not self.works(lost))
        eventually(lambda: self.scorers() == ["ann", "bob"])

    def test_a_pooler_that_points_at_the_wrong_database_for_a_while(self) -> None:
        server, port = self.start_postgres(), free_port()

        def point_at(database: str) -> None:
            (self.folder / "pooler.ini").write_text(
                f"[databases]\nlaurel = host=127.0.0.1 port={server} user=postgres dbname={database}\n[pgbouncer]\nauth_type = any\n"
                f"listen_addr = 127.0.0.1\nlisten_port = {port}\nunix_socket_dir =\nserver_fast_close = 1\n")
            if pooler := self.postgres.processes.get("pooler"):
                pooler.send_signal(signal.SIGHUP)

        self.sql(server, "CREATE DATABASE own")
        point_at("own")
        self.postgres.spawn("pooler", "/usr/sbin/pgbouncer", "pooler.ini", user=OWNER)
        eventually(lambda: "process up" in (self.folder / "pooler.log").read_text())
        self.begin_at(f"postgres://postgres@127.0.0.1:{port}/laurel")
        point_at("postgres")
        self.reported("control database is empty", "history database is empty")
        self.score("bob")
        self.servers.stop(signal.SIGKILL)
        # Earlier releases have only the copy.
        (self.servers.data(0) / "databases.json").unlink()
        self.servers.start()
        self.reported("control database is empty")
        self.assertTrue(self.works(self.key))
        point_at("own")
        eventually(lambda: self.scorers() == ["ann", "bob"])
        self.accept()
        self.assertEqual(self.sql(server, "SELECT count(*) FROM pg_tables WHERE schemaname = 'public'"), "0")

    def test_a_cluster_refills_its_history_on_request_and_no_node_sets_up_an_empty_control_database(self) -> None:
        cluster = self.postgres = Cluster(self.folder)
        cluster.size, cluster.ports = 2, cluster.ports[:2]
        self.begin(cluster)
        self.sql(cluster.database, "DROP DATABASE history0 (FORCE)", "CREATE DATABASE history0")
        eventually(lambda: json.dumps(cluster.administer("GET /diagnostics")).count("The history database is empty") == 2)
        self.score("bob")
        self.accept("empty_history")
        eventually(lambda: self.scorers() == ["ann", "bob"])
        eventually(lambda: "The history database is empty" not in str(cluster.administer("GET /diagnostics")))
        eventually(lambda: any("installation" in file.read_text() for file in self.folder.glob("nats-*/**/LRL-*/meta.inf")))
        self.accept()

        # Nodes that have checkpoints, but have never seen the databases.
        cluster.stop(signal.SIGTERM)
        self.sql(cluster.database, "DROP DATABASE history0 (FORCE)", "CREATE DATABASE history0")
        for data in map(cluster.data, range(2)):
            for file in (data / "databases.json", *data.glob("control-copy.sqlite*")):
                file.unlink()
        cluster.start()
        eventually(lambda: self.scorers() == ["ann", "bob"])
        eventually(lambda: all((cluster.data(node) / "databases.json").exists() for node in range(2)))

        cluster.stop(signal.SIGKILL)
        self.sql(cluster.database, "DROP DATABASE control0 (FORCE)", "CREATE DATABASE control0")
        (cluster.data(0) / "control-copy.sqlite").write_text("damaged" * 1000)
        for file in cluster.data(0).glob("control-copy.sqlite-*"):
            file.unlink()
        own = self.refused("control-copy.sqlite can't be read")
        cluster.data(0).rename(self.folder / "kept")
        self.assertEqual(self.refused("control database is empty"), own)
        shutil.rmtree(cluster.data(0))
        cluster.environment["LAUREL_RESTORE_FROM"] = str(self.folder / "backup")
        self.assertEqual(self.refused("control database is empty"), own)
        del cluster.environment["LAUREL_RESTORE_FROM"]
        self.assertEqual(self.sql(cluster.database, "SELECT count(*) FROM pg_tables WHERE schemaname = 'public'", database="control0"), "0")
        shutil.rmtree(cluster.data(0))
        (self.folder / "kept").rename(cluster.data(0))
        cluster.environment["LAUREL_LOST_INSTALLATION"] = own
        cluster.start()
        self.key = self.make_key()
        self.assertEqual(self.scorers(), ["ann", "bob"])
