import Leaderboards
import ShardModel

/// An operation that begins with u32 the number of a leaderboard, can't fail and has no outcome.
protocol SimpleOperation: ByteCoded {
    static var tag: OperationTag { get }
    var leaderboard: UInt32 { get }
    func apply(to leaderboard: Leaderboard)
}

/// Operation 28, changes notes: run key, u8 1 and the value as a run; or 0, to remove all whose keys begin so.
struct NoteOperation: SimpleOperation {
    static let tag = OperationTag.note

    let leaderboard: UInt32
    let key: [UInt8]
    let value: [UInt8]?

    func apply(to leaderboard: Leaderboard) {
        leaderboard.changeNotes { if value == nil { $0.removeAll(withPrefix: key) } else { $0[key] = value } }
        if key.starts(with: Note.promises.bytes) { leaderboard.findNextSettling() }
    }
}

extension NoteOperation {
    func write(to writer: inout ByteWriter) {
        writer.write(leaderboard)
        writer.writeRun(key)
        writer.writeOptional(value)
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        leaderboard = try reader.read()
        key = try reader.readArray()
        value = try reader.readOptionalArray()
        if let value { try Note.validate(value, forKey: key) }
    }
}

/// Operation 29, a reward is claimed: run season, run user, the claim.
struct ClaimOperation: SimpleOperation {
    static let tag = OperationTag.claim

    let leaderboard: UInt32
    let season: String
    let user: [UInt8]
    let claim: Claim

    func apply(to leaderboard: Leaderboard) {
        let key = SeasonNote(window: claim.reward.window, season: season).claim(of: user)
        leaderboard.changeNotes { $0[key.bytes] = claim.encoded }
    }
}

extension ClaimOperation {
    func write(to writer: inout ByteWriter) {
        writer.write(leaderboard)
        writer.writeRun(season)
        writer.writeRun(user)
        claim.write(to: &writer)
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        leaderboard = try reader.read()
        season = try reader.readString()
        user = try reader.readArray()
        claim = try reader.readValue()
    }
}

/// Operation 30, a user joins a group: run user, run dimension, run group, which is empty if they leave, i64 the
/// time by the leaderboard's clock.
struct MembershipOperation: SimpleOperation {
    static let tag = OperationTag.membership

    let leaderboard: UInt32
    let user: [UInt8]
    let dimension: String
    let group: [UInt8]
    let at: Timestamp

    func apply(to leaderboard: Leaderboard) {
        guard let index = leaderboard.form.definition.dimensions.firstIndex(of: dimension),
            1...LeaderboardDefinition.userByteCountMax ~= user.count
        else { return }
        let member = user.withUnsafeBytes { leaderboard.addMember(named: $0) }
        group.withUnsafeBytes { leaderboard.setValue($0, of: member, dimension: index, at: at) }
    }
}

extension MembershipOperation {
    func write(to writer: inout ByteWriter) {
        writer.write(leaderboard)
        writer.writeRun(user)
        writer.writeRun(dimension)
        writer.writeRun(group)
        writer.write(at.milliseconds)
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        leaderboard = try reader.read()
        user = try reader.readArray()
        dimension = try reader.readString()
        group = try reader.readArray()
        at = try reader.readTime()
    }
}
