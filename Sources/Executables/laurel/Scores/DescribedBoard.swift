/// What imports and exports need to know of a leaderboard.
struct DescribedBoard: Decodable {
    struct Column: Decodable {
        let type: String
        let `operator`: String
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
}
