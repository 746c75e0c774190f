// `psql` and `pg_restore` load a dump in many transactions, and add each table's indexes after its rows. All our
// tables have a primary key, so one without an index may still lack rows.
extension SQLConnection {
    package func requireLoadedControl() throws(SQLError) {
        try requireLoaded { name in DumpTable.all.contains { $0.name == name } }
    }

    /// Throws while a dump is being loaded into one of these tables.
    func requireLoaded(tables isIncluded: (String) -> Bool) throws(SQLError) {
        guard isPostgres else { return }
        let unindexed = """
            SELECT relname FROM pg_class WHERE relkind = 'r' AND pg_table_is_visible(oid)
            AND oid NOT IN (SELECT indrelid FROM pg_index) ORDER BY relname
            """
        for var row in try run(unindexed) {
            let name = try row.text()
            guard isIncluded(name) else { continue }
            throw .unavailable("a dump hasn't finished loading: the table \(name) has no primary key")
        }
    }
}
