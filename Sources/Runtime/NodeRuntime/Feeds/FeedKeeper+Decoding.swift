package import ShardModel
package import ShardEngine
internal import EventHistories
internal import Leaderboards
internal import StoragePorts

extension FeedKeeper {
    /// Decodes a record, looking up its leaderboards. Returns false if the decoder stopped at an operation that no retry
    /// would get past: the events of all later records matter more than the rest of this one.
    ///
    /// - Parameter former: a leaderboard that has changed between the record and the shard's place
    func decode(
        _ entry: LogEntry, with decoder: inout EventDecoder, _ boards: inout FeedBoards,
        former: (UInt32) -> FeedBoard? = { _ in nil }
    ) async throws(FeedError) -> Bool {
        var (ahead, last, runCount) = ([UInt32: FeedBoard](), UInt32.max, 0)
        var aheadEnd: UInt32 = 0
        do {
            try await decoder.decode(&boards) { number in
                if let found = former(number) { return found }
                // Due work names leaderboards in ascending order, and a query for each would take most of the time.
                (runCount, last) = (number > last && number - last <= 16 ? runCount + 1 : 0, number)
                if runCount >= 2, number > aheadEnd {
                    aheadEnd = number + min(63, .max - number)
                    ahead = try await feed.reader.boards(number...aheadEnd, of: entry.record.shard)
                }
                if let found = ahead[number] { return found }
                return try await board(number, of: entry.record.shard)
            }
            return true
        } catch {
            switch error {
            case let error as FeedError: throw error
            case ReplayError.unknownOperation, ReplayError.unknownPayload:
                if environment.ownership == nil { return false }
                // A newer node can take the shard over.
                throw .failed("record \(entry.record.number) of shard \(entry.record.shard): \(error)")
            default: return false
            }
        }
    }

    /// A standalone node can't postpone one shard, so a checkpoint stands in for a damaged definition.
    private func board(_ number: UInt32, of id: ShardID) async throws(FeedError) -> FeedBoard? {
        do throws(FeedError) { return try await feed.reader.board(number, of: id) } catch {
            guard case .failed = error, environment.ownership == nil,
                let found = try await FeedFoundation.newest(of: id, environment).boards[number] ?? nil
            else { throw error }
            return found
        }
    }
}

extension EventDecoder {
    /// Decodes the whole record. `lookUp` provides the leaderboards that `boards` lacks, or nil for those without events.
    @inline(__always)
    package mutating func decode(_ boards: inout FeedBoards, lookingUp lookUp: (UInt32) async throws -> FeedBoard?)
        async throws
    {
        while let unknown = try decode(&boards) {
            let board = try await lookUp(unknown)
            boards.learn(unknown, board)
        }
    }
}
