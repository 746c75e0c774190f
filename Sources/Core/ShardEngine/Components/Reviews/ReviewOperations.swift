import Leaderboards
import ShardModel

/// Operation 39, sets the review rules: their list.
struct ReviewRulesOperation: SimpleOperation {
    static let tag = OperationTag.reviewRules

    let leaderboard: UInt32
    let rules: [ReviewRule]

    func apply(to leaderboard: Leaderboard) {
        leaderboard.changeNotes { $0[ReviewNote.rules] = rules.encoded }
        leaderboard.indexRules()
    }
}

extension ReviewRulesOperation {
    func write(to writer: inout ByteWriter) {
        writer.write(leaderboard)
        rules.write(to: &writer)
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init(leaderboard: try reader.read(), rules: try reader.readValue())
    }
}

/// Operation 40, changes a review: u8 the change, the review. Operation 41 hides or shows its player.
struct ReviewOperation: SimpleOperation {
    static let tag = OperationTag.review

    /// Stored, so never reuse a number.
    enum Change: UInt8 {
        /// Like `store`, with an event.
        case open = 0
        case store = 1
        case remove = 2
    }

    let leaderboard: UInt32
    let change: Change
    let review: ScoreReview

    func apply(to leaderboard: Leaderboard) {
        leaderboard.changeNotes { notes in
            if let old = notes.review(review.id) { notes.set(old, isStored: false) }
            if change != .remove { notes.set(review, isStored: true) }
        }
        let members = leaderboard.members
        members.hidingVersion &+= 1
        if members.reviews == nil { leaderboard.indexRules() }
        members.reviews?.update(review.user, members.notes.reviews(of: review.user))
    }
}

extension ReviewOperation {
    func write(to writer: inout ByteWriter) {
        writer.write(leaderboard)
        writer.write(change.rawValue)
        review.write(to: &writer)
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        leaderboard = try reader.read()
        guard let change = Change(rawValue: try reader.read()) else { throw .invalid("change of a review") }
        self.change = change
        review = try reader.readValue()
    }
}

/// Operation 41, sets the reasons why a leaderboard hides a player: u32 leaderboard number, run user, u8 the bits of
/// `HidingReason`, u8 1 if it also applies to all parts that have the player, u8 1 if it makes an event.
struct HidingOperation: ByteCoded {
    let leaderboard: UInt32
    let user: [UInt8]
    let marks: UInt8
    let includesParts: Bool
    let isAnnounced: Bool
}

extension HidingOperation {
    func write(to writer: inout ByteWriter) {
        writer.write(leaderboard)
        writer.writeRun(user)
        writer.write(marks)
        writer.write(flag: includesParts)
        writer.write(flag: isAnnounced)
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init(
            leaderboard: try reader.read(), user: try reader.readArray(), marks: try reader.read(),
            includesParts: try reader.readFlag(), isAnnounced: try reader.readFlag())
        guard 1...LeaderboardDefinition.userByteCountMax ~= user.count else { throw .invalid("user") }
    }
}
