/// What concurrent writers need (docs/internals/events.md). Only Postgres has it, older versions ignore it, and backups
/// leave it out.
enum TurnSchema {
    static let migrator = Migrator(
        [Migrator.Step("concurrent turns", [], postgres: statements)], notedIn: "history_turns_version")

    private static let statements = [
        // A writer locks the rows of its shards, and notes its turn in the first.
        "CREATE TABLE history_shard_turns (id BIGINT NOT NULL PRIMARY KEY, turn BIGINT NOT NULL DEFAULT 0)",
        // By `ProjectLock.id`.
        "CREATE TABLE history_project_locks (id BIGINT NOT NULL PRIMARY KEY)",
        // The transaction that stored the project's last event.
        "ALTER TABLE history_projects ADD COLUMN writer BIGINT",
        "ALTER TABLE history_projects ALTER COLUMN writer SET DEFAULT txid_current()",
        "CREATE INDEX history_project_writers ON history_projects (writer)",
        // A trigger, so that it also applies to an older node that returns from a partition.
        """
        CREATE OR REPLACE FUNCTION history_next_turn() RETURNS trigger LANGUAGE plpgsql AS $$
        BEGIN
            NEW.value := GREATEST(NEW.value, (SELECT MAX(turn) + 1 FROM history_shard_turns));
            RETURN NEW;
        END $$
        """,
        """
        CREATE TRIGGER history_next_turn BEFORE UPDATE OF value ON history_turn
            FOR EACH ROW WHEN (NEW.id = 1) EXECUTE FUNCTION history_next_turn()
        """,
    ]
}
