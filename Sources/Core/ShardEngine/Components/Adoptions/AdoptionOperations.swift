import Leaderboards
import ShardModel

/// Operation 76, changes a project's `ProjectAdoptions`. A byte for its kind, then
///
///   1   run project, the adoption
///   2   run project, run pattern
///   3   run project, run id, run user, u8 the kind of ban or 0, the list of reviews
///   4   run project, run id
///   5   run project
///   6   run project, run id, varint users, a run for each
///   7   run project, run id
///   8   like 3, then the list of inherited causes
///   9   run project, run id, the list of causes
///   10  run project, run id, u8 1 if the causes that hide stay
enum AdoptionOperation: LoggedOperation, Hashable, ByteCoded {
    var tag: OperationTag { .adoption }
    case adopt(project: String, SetAdoption)
    case release(project: String, pattern: String)
    case moderate(LeaderboardKey, PlayerCase)
    case forget(LeaderboardKey)
    case purge(project: String)
    case inherit(LeaderboardKey, [HidingCause])
    case prune(LeaderboardKey)
    case disinherit(LeaderboardKey, keepsHiding: Bool)

    var project: String {
        switch self {
        case .adopt(let project, _), .release(let project, _), .purge(let project): project
        case .moderate(let key, _), .forget(let key), .inherit(let key, _), .prune(let key), .disinherit(let key, _):
            key.project
        }
    }

    func write(to writer: inout ByteWriter) {
        switch self {
        case .adopt(let project, let adoption): writer.write(case: 1, .text(project), .value(adoption))
        case .release(let project, let pattern): writer.write(case: 2, .text(project), .text(pattern))
        case .moderate(let key, let player):
            writer.write(case: player.inherited.isEmpty ? 3 : 8, .value(key), .bytes(player.user))
            writer.write(player.ban?.rawValue ?? 0)
            player.reviews.write(to: &writer)
            if !player.inherited.isEmpty { player.inherited.write(to: &writer) }
        case .forget(let key): writer.write(case: 4, .value(key))
        case .purge(let project): writer.write(case: 5, .text(project))
        case .inherit(let key, let causes) where causes.hasOrigins: writer.write(case: 9, .value(key), .value(causes))
        case .inherit(let key, let bans):
            writer.write(case: 6, .value(key))
            writer.writeNames(bans.map(\.user))
        case .prune(let key): writer.write(case: 7, .value(key))
        case .disinherit(let key, let keepsHiding):
            writer.write(case: 10, .value(key))
            writer.write(flag: keepsHiding)
        }
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        switch try reader.read(UInt8.self) {
        case 1: self = try .adopt(project: reader.readString(), reader.readValue())
        case 2: self = try .release(project: reader.readString(), pattern: reader.readString())
        case let tag where tag == 3 || tag == 8:
            let (key, user, kind) = try (reader.readKey(), reader.readArray(), reader.read(UInt8.self))
            let ban = PlayerCase.Ban(rawValue: kind)
            guard kind == 0 || ban != nil else { throw .invalid("kind of ban") }
            var player = PlayerCase(user: user, ban: ban, reviews: try reader.readValue())
            if tag == 8 { player.inherited = try reader.readValue() }
            self = .moderate(key, player)
        case 4: self = .forget(try reader.readKey())
        case 5: self = .purge(project: try reader.readString())
        case 6: self = try .inherit(reader.readKey(), reader.readNames().map(HidingCause.init(banOf:)))
        case 7: self = .prune(try reader.readKey())
        case 9: self = try .inherit(reader.readKey(), reader.readValue())
        case 10: self = try .disinherit(reader.readKey(), keepsHiding: reader.readFlag())
        default: throw .invalid("kind of adoption")
        }
    }
}

/// Operation 77, sets or removes an entry of an adopted set, with all that its event needs:
///
///   varint  the set's number
///   run     member
///   u8      flags: 1 key, 2 old entry, 4 new entry, 8 the member is hidden, 16 `defersLeader`
///   run     project, run id, if flagged; otherwise as in the record's previous operation 77
///   for each flagged entry: u64 bits of the score, varint rank
struct AdoptedEntryOperation {
    let leaderboard: UInt32
    let member: UnsafeRawBufferPointer
    var key: LeaderboardKey?
    var old: SetOverlay.Standing?
    var new: SetOverlay.Standing?
    /// The member takes the lead within a larger change, whose end announces the leader.
    var defersLeader = false
}

extension AdoptedEntryOperation {
    func write(to writer: inout ByteWriter) {
        writer.writeVarint(UInt64(leaderboard))
        writer.writeRun(member)
        var flags: UInt8 = (key == nil ? 0 : 1) | (old == nil ? 0 : 2) | (new == nil ? 0 : 4)
        if defersLeader { flags |= 16 }
        writer.write((new ?? old)?.isHidden == true ? flags | 8 : flags)
        if let key { writer.writeKey(key) }
        for case let standing? in [old, new] {
            writer.write(standing.score[0])
            writer.writeCount(standing.rank.number)
        }
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        leaderboard = UInt32(truncatingIfNeeded: try reader.readVarint())
        member = try reader.readRun()
        guard member.isPlayer else { throw .invalid("member") }
        let flags: UInt8 = try reader.read()
        func standing() throws(ByteReader.Problem) -> SetOverlay.Standing {
            var score = Score()
            score.append(bits: try reader.read(), type: .decimal)
            guard !score.value(0).double.isNaN, score[0] != (-0.0).bitPattern else { throw .invalid("score") }
            return SetOverlay.Standing(score: score, rank: Rank(try reader.readCount()), isHidden: flags & 8 != 0)
        }
        if flags & 1 != 0 { key = try reader.readKey() }
        if flags & 2 != 0 { old = try standing() }
        if flags & 4 != 0 { new = try standing() }
        defersLeader = flags & 16 != 0
    }
}

/// Operation 78, which only makes an event of an adopted set: run project, run id, a byte for its kind, then
///
///   1-3   nothing
///   4     run user, u8 1 if hidden
///   5     run user, the score
///   6     the review
enum SetEvent: Hashable, ByteCoded {
    case created, deleted, trimmed
    case hiding(user: [UInt8], isHidden: Bool)
    case leader(FeedEvent.Lead)
    case review(ScoreReview)

    func write(to writer: inout ByteWriter) {
        switch self {
        case .created: writer.write(case: 1)
        case .deleted: writer.write(case: 2)
        case .trimmed: writer.write(case: 3)
        case .hiding(let user, let isHidden):
            writer.write(case: 4, .bytes(user))
            writer.write(flag: isHidden)
        case .leader(let lead):
            writer.write(UInt8(5))
            writer.writeRun(lead.user)
            lead.score.write(to: &writer)
        case .review(let review): writer.write(case: 6, .value(review))
        }
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        switch try reader.read(UInt8.self) {
        case 1: self = .created
        case 2: self = .deleted
        case 3: self = .trimmed
        case 4: self = try .hiding(user: reader.readArray(), isHidden: reader.readFlag())
        case 5: self = try .leader(FeedEvent.Lead(user: reader.readArray(), score: reader.readValue()))
        case 6: self = .review(try reader.readValue())
        default: throw .invalid("event of a set")
        }
    }
}

/// Operation 79, removes the marks that operation 5 gives a plain set's banned members, and that no pardon would lift.
struct UnmarkOperation: SimpleOperation, FieldCoded {
    var tag: OperationTag { .unmark }
    let leaderboard: UInt32

    func apply(to set: Leaderboard) {
        for member in set.members.marks.keys.sorted() {
            _ = set.members.name(of: member).withUnsafeBytes { set.hide(false, because: .project, $0) }
        }
    }

    static let layout = Layout(Self.init, .fixed(\.leaderboard))
}

extension Collection<UInt8> {
    /// Whether a member has the length of a player's name. Others have no events and aren't moderated.
    var isPlayer: Bool { 1...LeaderboardDefinition.userByteCountMax ~= count }
}
