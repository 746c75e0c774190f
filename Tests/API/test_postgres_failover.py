"""A node notices that its control database has lost commits or is another one, even behind an unbroken connection."""

import contextlib
import signal
import sqlite3
import tempfile
from pathlib import Path

from ports import free_port
from stage import PATIENCE, Document, eventually, run
from test_shipping import Shipping
from twin.client import Client
from twin.servers import Cluster, Standalone

TABLES = ("plans", "tenants", "projects", "api_keys", "audit_log", "revision_counter")
EMPTYING = "".join(f"DELETE FROM {name};" for name in reversed(TABLES))


class Failover(Shipping):
    def setUp(self) -> None:
        self.postgres = Cluster(Path(self.enterContext(tempfile.TemporaryDirectory(prefix="laurel-failover-"))))
        self.addCleanup(self.postgres.close)
        self.postgres.database = free_port()
        self.postgres.start_postgres()
        self.url = f"postgres://postgres@127.0.0.1:{self.postgres.database}/postgres?sslmode=disable"
        self.start(Standalone, control=self.url)

    def sql(self, statements: str) -> None:
        """One transaction."""
        run(self.postgres.tools / "psql", "-X", "-v", "ON_ERROR_STOP=1", "-c", statements, self.url)

    def snapshot(self) -> None:
        self.sql("CREATE SCHEMA standby;" + "".join(f"CREATE TABLE standby.{name} AS TABLE {name};" for name in TABLES))

    def fail_over(self, then: str = "") -> None:
        """The database is what it was at the snapshot, and the node's connections stay open."""
        self.sql(EMPTYING + "".join(f"INSERT INTO {name} TABLE standby.{name};" for name in TABLES) + then)

    def make_key(self) -> Document:
        return self.servers.administer("POST /projects/default/keys", {"name": "game", "scopes": ["read"]})

    def works(self, key: Document) -> bool:
        with contextlib.closing(Client(self.servers.ports[0], key["key"])) as client:
            client.send("GET /v1/leaderboards/game/top")
            return "entries" in client.receive()

    def copied_keys(self) -> dict[str, bool]:
        """Whether each is valid."""
        with contextlib.closing(sqlite3.connect(self.servers.data(0) / "control-copy.sqlite")) as copy:
            return dict(copy.execute("SELECT id, revoked_at IS NULL FROM api_keys WHERE name = 'game'"))

    def test_later_changes_take_effect_and_reach_the_copy_and_the_backup(self) -> None:
        eventually(lambda: self.files("checks/*"))
        kept, leaked, revoked = (self.make_key() for _ in range(3))
        self.snapshot()
        lost = self.make_key()
        self.servers.administer(f"POST /keys/{revoked['id']}/revoke")
        eventually(lambda: self.holds("key.revoke"))
        # Other nodes have revoked a key, and taken the revision past this node's, before it polls.
        self.fail_over(f"""
            UPDATE api_keys SET revoked_at = 1, revision = (SELECT value + 1 FROM revision_counter) WHERE id = '{leaked["id"]}';
            INSERT INTO audit_log SELECT value + step, 1, 'operator', 'key.change', '', NULL, '', ''
                FROM revision_counter, generate_series(1, 9) AS step;
            UPDATE revision_counter SET value = value + 9""")
        eventually(lambda: not self.works(leaked))
        self.assertEqual([self.works(key) for key in (kept, lost, revoked)], [True, False, False])
        self.assertEqual(self.servers.administer(f"GET /keys/{revoked['id']}")["status"], "revoked")
        self.assertEqual(self.copied_keys(), {kept["id"]: True, leaked["id"]: False, revoked["id"]: False})
        self.logged("has lost changes up to revision")
        eventually(lambda: self.files("bases/000002-*"))

        # This time the revision goes back.
        self.fail_over()
        self.servers.administer(f"POST /keys/{kept['id']}/revoke")
        new = self.make_key()
        self.assertEqual([self.works(key) for key in (kept, new)], [False, True])
        eventually(lambda: self.files("bases/000003-*"))
        self.ship("last")
        self.servers.stop(signal.SIGTERM)
        del self.servers.environment["LAUREL_CONTROL"]
        self.restore()
        self.assertEqual([self.works(key) for key in (kept, lost, revoked, new)], [False, False, False, True])

    def test_a_node_that_started_from_its_copy_drops_the_lost_keys(self) -> None:
        kept = self.make_key()
        self.snapshot()
        lost = self.make_key()
        self.servers.stop(signal.SIGKILL)
        self.fail_over()
        postgres = self.postgres.processes.pop("postgres")
        postgres.send_signal(signal.SIGINT)
        postgres.wait(PATIENCE)
        self.servers.start()
        self.assertTrue(self.works(lost))
        self.postgres.resume_postgres()
        eventually(lambda: not self.works(lost))
        self.assertTrue(self.works(kept))

    def test_an_empty_or_foreign_database_takes_no_key_away(self) -> None:
        eventually(lambda: self.files("checks/*"))
        key = self.make_key()
        self.snapshot()
        self.sql(EMPTYING + "INSERT INTO revision_counter VALUES (1, 0)")
        self.logged("empty or belongs to another installation")
        self.fail_over("""
            DELETE FROM api_keys; UPDATE tenants SET created_at = 1; UPDATE audit_log SET at = 1;
            UPDATE revision_counter SET value = value + 9""")
        self.logged("reading the control database failed: it belongs to another installation")
        self.assertEqual((self.works(key), self.copied_keys(), self.files("bases/000002-*")), (True, {key["id"]: True}, []))
        self.fail_over()
        self.assertTrue(self.works(self.make_key()))
