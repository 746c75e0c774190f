/// What the plans' limit on the history needs. Older versions ignore it and its list of steps.
enum SizeSchema {
    static let migrator = Migrator([Migrator.Step("sizes", statements)], notedIn: "history_size_version")

    private static let statements = [
        // `VolumeSize`. In volume 0, `row_bytes` corrects the size of `HistoryPart.players`.
        """
        CREATE TABLE history_sizes (
            project TEXT COLLATE "binary" NOT NULL,
            volume BIGINT NOT NULL,
            turn BIGINT NOT NULL,
            number BIGINT NOT NULL,
            block BIGINT NOT NULL,
            row_bytes BIGINT NOT NULL,
            block_bytes BIGINT NOT NULL,
            PRIMARY KEY (project, volume)
        ) WITHOUT ROWID
        """,
        // `TrimmedHistory`.
        """
        CREATE TABLE history_trims (
            project TEXT COLLATE "binary" NOT NULL,
            part TEXT COLLATE "binary" NOT NULL,
            at BIGINT NOT NULL,
            PRIMARY KEY (project, part)
        ) WITHOUT ROWID
        """,
        // `ProjectLock.id`. It has no index, which every new player would pay for.
        "ALTER TABLE history_players ADD COLUMN owner BIGINT",
        "CREATE INDEX history_board_spans ON history_spans (project, step, start) WHERE leaderboard > ''",
    ]
}
