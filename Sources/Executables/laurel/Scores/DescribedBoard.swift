/// What imports and exports need to know of a leaderboard.
struct DescribedBoard: Decodable {
    struct Column: Decodable {
        let type: String
        let `operator`: String
        let format: String?

        var isDuration: Bool { format?.hasPrefix("duration_") ?? false }
    }

    struct Window: Decodable {
        let name: String
        let snapshots: Int?
    }

    let columns: [Column]
    let windows: [Window]?
    let entryCount: Int
    let createdAt: String
    let version: Int

    /// A sorted set of the Redis protocol, which has no definition.
    var isPlainSet: Bool { version == 0 }
}

extension AdminClient {
    func describe(_ id: String) async throws -> DescribedBoard {
        try await patiently { try await send(.get, "leaderboards/\(escaped(id))").content }
    }

    /// The columns with the format `duration_s`, for those leaderboards that exist and have any.
    func columnsInSeconds(of ids: [String]) async throws -> [String: Set<Int>] {
        var found: [String: Set<Int>] = [:]
        for id in ids {
            do {
                for (index, column) in try await describe(id).columns.enumerated() where column.format == "duration_s" {
                    found[id, default: []].insert(index)
                }
            } catch let failure as Failure where failure.code == .notFound {}
        }
        return found
    }
}
