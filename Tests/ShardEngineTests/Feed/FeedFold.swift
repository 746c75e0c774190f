import Leaderboards
import ShardEngine
import ShardModel

/// What someone knows who reads nothing but events.
struct FeedFold {
    struct Board: Equatable {
        var entries: [[UInt8]: Score] = [:]
        /// By window and season: the number of entries at the end.
        var closed: [String: Int] = [:]
        var hidden: Set<[UInt8]> = []
    }

    /// Hidden on all leaderboards.
    private var banned: Set<[UInt8]> = []

    /// What others see.
    func visible(_ key: LeaderboardKey) -> [[UInt8]: Score]? {
        boards[key].map { board in
            board.entries.filter { !board.hidden.contains($0.key) && !banned.contains($0.key) }
        }
    }

    private(set) var boards: [LeaderboardKey: Board] = [:]
    private(set) var ids: Set<String> = []
    private(set) var events: [FeedEvent] = []

    mutating func read(_ payloads: [[UInt8]], _ places: inout RecordPlaces, _ boards: inout FeedBoards) throws {
        for event in try places.events(of: payloads, &boards) { enter(event) }
    }

    private mutating func enter(_ event: FeedEvent) {
        ids.insert(event.id.description)
        events.append(event)
        switch event.content {
        case .score(let run) where run.level != nil: break
        case .score(let run):
            if run.outcome.status == .accepted { boards[event.key]!.entries[run.user] = run.outcome.score }
        case .removal(let removal): boards[event.key]!.entries[removal.user] = nil
        case .seasonClosed(let end): boards[event.key]!.closed["\(end.window) \(end.season)"] = end.entryCount
        case .seasonRemoved(let window, let season): boards[event.key]!.closed["\(window) \(season)"] = nil
        case .definition: if event.type == .leaderboardCreated { boards[event.key] = Board() }
        case .undeletion: preconditionFailure("these shards have no trash")
        case .deletion: boards[event.key] = nil
        case .mark(let user):
            if event.type == .entryHidden { boards[event.key]!.hidden.insert(user) }
            if event.type == .entryShown { boards[event.key]!.hidden.remove(user) }
            if event.type == .userHidden { banned.insert(user) }
            if event.type == .userShown { banned.remove(user) }
        case .erasure(let user):
            banned.remove(user)
            for key in boards.keys {
                boards[key]!.entries[user] = nil
                boards[key]!.hidden.remove(user)
            }
        case .leader, .seasonOpened, .seasonSettled, .resultSettled, .claim, .upgrade, .membership, .review, .strike:
            break
        }
    }
}

/// Makes records of payloads, each continuing the one before.
struct RecordPlaces {
    private var number: UInt64 = 0
    private var hash = ChainHash.zero

    mutating func next(_ payload: [UInt8]) -> (LogRecord, ChainHash) {
        number += 1
        let record = LogRecord(
            kind: .data, shard: ShardHarness.id, epoch: 1, node: 1, incarnation: 1, number: number, previousHash: hash,
            payload: payload)
        hash = record.encoded().hash
        return (record, hash)
    }

    /// The events of the next records.
    ///
    /// - Parameter known: what is known of leaderboards that the decoder asks for
    mutating func events(
        of payloads: some Sequence<[UInt8]>, _ boards: inout FeedBoards, known: (UInt32) -> FeedBoard? = { _ in nil }
    ) throws -> [FeedEvent] {
        var events: [FeedEvent] = []
        for payload in payloads {
            let (record, hash) = next(payload)
            var decoder = EventDecoder(record, hash: hash)
            while let number = try decoder.decode(&boards) { boards.learn(number, known(number)) }
            events += decoder.events
        }
        return events
    }
}
