import Leaderboards
import ShardModel

// A rewritten entry loses its attachment unless its score and time stay. These moves are for when that is wrong.
extension Attachments {
    /// An upper bound for the moves around the rewrite of one entry.
    static let moveByteCountMax = 1280

    /// Does nothing without a link, or beside nodes of 0.3.0.
    ///
    /// - Parameter target: nil removes the link
    func move(
        of user: [UInt8], from source: SeasonName, to target: SeasonName?, in owner: Leaderboard,
        _ record: inout RecordBuilder
    ) {
        guard owner.members.attachmentLink(of: user, in: source) != nil, shard.mayWrite(revision: 4) else { return }
        let operation = MoveAttachmentOperation(leaderboard: owner.number, user: user, source: source, target: target)
        shard.carryOut(operation, into: &record)
    }
}

/// Operation 136 (log revision 4): u32 the leaderboard's number, run user, the source, and the optional target.
///
/// Without a user, it removes the source's first links.
struct MoveAttachmentOperation: SimpleOperation, FieldCoded {
    var tag: OperationTag { .moveAttachment }

    let leaderboard: UInt32
    let user: [UInt8]
    let source: SeasonName
    /// An open ranking, or a name that no season has.
    let target: SeasonName?

    func apply(to owner: Leaderboard) {
        let members = owner.members
        if user.isEmpty { return members.removeAttachments(in: source, limit: 512) }
        guard let link = members.attachmentLink(of: user, in: source) else { return }
        if let target, let board = owner.board(named: target == .allTimeRanking ? nil : target) {
            if let member = members.find(user), let slot = board.slot(of: member) {
                board.setAttachmentLink(link, at: slot)
            }
        } else if let target {
            members.setAttachmentLink(link, of: user, in: target)
        }
        members.setAttachmentLink(nil, of: user, in: source)
    }

    static let layout = Layout(Self.init, .fixed(\.leaderboard), .bytes(\.user), .value(\.source), .optional(\.target))
}

/// Removes the attachments that were parked for an undo, once that is no longer possible.
struct ParkedAttachmentExpiry: TimedWork {
    let shard: Shard

    static func due(in owner: Leaderboard) -> Due? {
        Due(at: owner.awake?.members.states.attachments?.parked.first?.parkedUntil)
    }

    func missing(for _: Leaderboard, at _: Timestamp, pinning _: inout [Members]) -> [MissingPiece] { [] }

    func step(in owner: Leaderboard, into record: inout RecordBuilder) -> Int {
        guard let name = owner.awake?.members.states.attachments?.parked.first,
            name.parkedUntil ?? .never <= record.time, record.hasRoomForDueWork
        else { return 0 }
        let operation = MoveAttachmentOperation(leaderboard: owner.number, user: [], source: name, target: nil)
        shard.carryOut(operation, into: &record)
        record.work += Shard.dueWorkMax
        return 1
    }
}

extension Members {
    func removeParkedAttachments(of user: UnsafeRawBufferPointer) {
        for name in states.attachments?.parked ?? [] { setAttachmentLink(nil, of: Array(user), in: name) }
    }
}

extension SeasonName {
    private static let parkedPrefix = "\u{5}"

    /// Has a link while its entry is rewritten.
    static let carried = SeasonName(window: "\u{6}", id: "")

    /// Has the links that a level's clear took from this ranking of the mix, or of another dimension's level.
    func parked(byClearOf level: FeedEvent.Dimension, at time: Timestamp) -> SeasonName {
        // An undo that begins at the last moment needs time to finish.
        let until = time.advanced(by: Level.undoTime + .seconds(3600))
        let hash = IDHash(of: Array("\(level.name):\(level.value)".utf8)).value
        return SeasonName(window: Self.parkedPrefix + window, id: "\(until.milliseconds) \(hash) \(id)")
    }

    /// In real time. Nil for any other name.
    var parkedUntil: Timestamp? {
        guard window.utf8.starts(with: Self.parkedPrefix.utf8) else { return nil }
        return Int64(id.prefix { $0 != " " }).map { Timestamp(milliseconds: $0) }
    }
}
