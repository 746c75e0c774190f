package import Leaderboards
package import ShardEngine
package import ShardModel

/// Asks for rows of a ranking:
///
///   the leaderboard's name
///   window, season, dimension, value: u8 1 and a run, or 0
///   u8      1 metadata + 2 relaxed
///   u8      0 from a place: varint offset, varint limit; 1 around a user: run user, varint radius; 2 as 0, then run viewer
package struct PageQuestion: LeaderboardQuestion, Hashable {
    package static let operation: PeerOperation = "page"
    package static let isForFollowers = true

    package var key: LeaderboardKey
    package var board: BoardSelector
    package var request: PageRequest
    package var options: ReadOptions
    /// A user who sees their own entry on a page, even if it is hidden.
    package var viewer: [UInt8]?

    package init(_ key: LeaderboardKey, _ board: BoardSelector, _ request: PageRequest, _ options: ReadOptions) {
        self.key = key
        self.board = board
        self.request = request
        self.options = options
    }

    package var cost: Int { request.cost }

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> Page {
        try shard.page(key, board, request, seenBy: viewer, metadata: options.metadata, now: now)
    }

    package func write(to writer: inout ByteWriter) {
        key.write(to: &writer)
        board.write(to: &writer)
        options.write(to: &writer)
        switch request {
        case .from(let offset, let limit):
            writer.write(tag: viewer == nil ? 0 : 2, count: offset)
            writer.writeCount(limit)
            if let viewer { writer.writeRun(viewer) }
        case .around(let user, let radius):
            writer.write(UInt8(1))
            writer.writeRun(user)
            writer.writeCount(radius)
        }
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        key = try LeaderboardKey(from: &reader)
        board = try BoardSelector(from: &reader)
        options = try ReadOptions(from: &reader)
        switch try reader.read(UInt8.self) {
        case 0: request = .from(offset: try reader.readCount(), limit: try reader.readCount())
        case 1: request = .around(user: try reader.readArray(), radius: try reader.readCount())
        case 2:
            request = .from(offset: try reader.readCount(), limit: try reader.readCount())
            viewer = try reader.readArray()
        default: throw .invalid("page")
        }
    }
}

extension PageRequest {
    /// Rows that are written side by side take much less than as many commands.
    package var cost: Int {
        switch self {
        case .from(_, let limit): 1 + limit / 32
        case .around(_, let radius): 1 + radius / 16
        }
    }
}

extension LeaderboardService {
    package func page(
        _ key: LeaderboardKey, _ board: BoardSelector, _ request: PageRequest, _ options: ReadOptions
    ) async throws(ServiceError) -> Positioned<Page> {
        try await answer(PageQuestion(key, board, request, options))
    }
}
