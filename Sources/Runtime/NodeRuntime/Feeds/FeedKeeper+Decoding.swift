internal import EventHistories
internal import Leaderboards
internal import ShardEngine
internal import ShardModel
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
        let record = entry.record
        while true {
            let unknown: UInt32?
            do throws(ReplayError) { unknown = try decoder.decode(&boards) } catch {
                switch error {
                case .unknownOperation, .unknownPayload:
                    if environment.ownership == nil { return false }
                    // A newer node can take the shard over.
                    throw .failed("record \(record.number) of shard \(record.shard): \(error)")
                default: return false
                }
            }
            guard let unknown else { return true }
            var found = former(unknown)
            if found == nil { found = try await board(unknown, of: record.shard) }
            boards.learn(unknown, found)
        }
    }

    /// A standalone node can't postpone one shard, so a checkpoint stands in for a damaged definition.
    private func board(_ number: UInt32, of id: ShardID) async throws(FeedError) -> FeedBoard? {
        do throws(FeedError) { return try await feed.reader.board(number, of: id) } catch {
            guard case .failed = error, environment.ownership == nil,
                let found = try await FeedFoundation.newest(of: id, environment).boards.first(where: {
                    $0.number == number
                })
            else { throw error }
            return found.board
        }
    }
}
