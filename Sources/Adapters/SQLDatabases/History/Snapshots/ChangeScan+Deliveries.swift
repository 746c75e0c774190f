// A delivery only changes while it waits. So the changed ones wait now, waited at the last scan, or were queued since.
extension ChangeScan {
    struct EndpointCache: Sendable {
        /// Changes with the endpoint's row, and with each attempt.
        var fingerprint: Int
        var waiting: Set<SQLValue> = []
        var deliveries: Hashes = [:]
    }

    /// A delivery is committed some time after it was queued, and maybe by a node with another clock.
    private static let slackMilliseconds: Int64 = 3000
    /// Of an endpoint's finished deliveries in one scan. Others are missing from a restored log, but aren't sent again.
    private static let finishedCountMax = 5000
    private static let ofEndpoint = "WHERE project = $1 AND endpoint = $2"

    mutating func addEndpoints(since milliseconds: Int64) throws(SQLError) {
        try mirror(.endpoints)
        let queues: [[SQLValue]: [Int64]] = try connection.run(
            "SELECT project, endpoint, COUNT(*), SUM(attempts) FROM history_deliveries WHERE state = 'waiting'"
                + " GROUP BY project, endpoint"
        ).dictionary { row throws(SQLError) in
            try ([.text(row.text()), .text(row.text())], [row.integer(), row.integer()])
        }
        var before = exchange(&cache.endpoints, with: [:])
        for (key, hash) in cache.tables[HistoryTable.endpoints.name] ?? [:] {
            var known = before.removeValue(forKey: key)
            let fingerprint = hash ^ queues[key].hashValue
            if known?.fingerprint != fingerprint {
                var next = EndpointCache(fingerprint: fingerprint, deliveries: known?.deliveries ?? [:])
                try addDeliveries(to: key, since: milliseconds, waited: known?.waiting, &next)
                known = next
            }
            cache.endpoints[key] = known
        }
        add(.removal, .deliveries, Array(before.keys))
        add(.removal, .attempts, Array(before.keys))
    }

    /// - Parameter waited: the events that waited at the last scan, if they are known
    private mutating func addDeliveries(
        to endpoint: [SQLValue], since milliseconds: Int64, waited: Set<SQLValue>?, _ known: inout EndpointCache
    ) throws(SQLError) {
        let (table, latest) = (HistoryTable.deliveries, "ORDER BY queued_at DESC LIMIT \(Self.finishedCountMax)")
        var rows = try table.rows("\(Self.ofEndpoint) AND state = 'waiting'", endpoint, in: connection)
        known.waiting = Set(rows.map { $0[2] })
        rows += try table.rows(
            "\(Self.ofEndpoint) AND queued_at >= $3 \(latest)",
            endpoint + [.integer(milliseconds - Self.slackMilliseconds)], in: connection)
        if let waited {
            rows += try self.rows(of: table, endpoint, events: waited.subtracting(rows.map { $0[2] }))
            let gone: [[SQLValue]] = waited.subtracting(rows.map { $0[2] }).map { endpoint + [$0] }
            add(.removal, table, gone)
            add(.removal, .attempts, gone)
        } else {
            add(.removal, table, [endpoint + [.null, .text("waiting")]])
            rows += try table.rows("\(Self.ofEndpoint) AND state = 'failed' \(latest)", endpoint, in: connection)
        }
        let changed = Self.changed(rows, of: table, updating: &known.deliveries)
        add(.rows, table, changed)
        add(.rows, .attempts, try self.rows(of: .attempts, endpoint, events: Set(changed.map { $0[2] })))
    }

    private func rows(of table: HistoryTable, _ endpoint: [SQLValue], events: Set<SQLValue>) throws(SQLError)
        -> [[SQLValue]]
    {
        try connection.run(endpoint, each: events.map { [$0] }) {
            "\(table.selection) \(Self.ofEndpoint) AND event IN (\($0))"
        }.map(table.values(of:))
    }
}
