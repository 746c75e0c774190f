import Leaderboards
import ShardModel

/// What adopted replays have done to a leaderboard, and its present draft.
struct ReplayRecord: Hashable, FieldCoded {
    var exclusions: [Exclusion] = []
    /// When a replay last rebuilt each window. Events of earlier scores don't name its seasons.
    var rebuiltAt: [String: Timestamp] = [:]
    /// When a replay last recomputed entries. Events of earlier scores show entries by other rules.
    var recomputedAt: Timestamp?
    var draft: DraftState?

    static let layout = Layout(
        Self.init, .value(\.exclusions), .dictionary(\.rebuiltAt, .text(\.self), .time(\.self)),
        .optionalTime(\.recomputedAt), .optional(\.draft))
}

/// The side of a replay that clients don't see: the new rules, or the former ones once it is adopted.
struct DraftState: Hashable, FieldCoded {
    var id: String
    /// The real time of the start or the last exchange.
    var changedAt: Timestamp
    /// The leaderboard's definition at the start or the last exchange. `rules` count where they differ from it.
    var base: LeaderboardDefinition
    var rules: LeaderboardDefinition
    var exclusions: [Exclusion]
    /// Whether the last exclusion of the new rules is this replay's.
    var hasExclusion = false
    /// Whether it leaves users out: see `Note.leftOut`.
    var hasUsers = false
    var changesResults = false
    var adoptedAt: Timestamp?
    var importedOrder: UInt64 = 0
    var usesHistory = false
    /// Whether all members have their entries.
    var isFilled = false
    var counts = DraftCounts()

    var isAdopted: Bool { adoptedAt != nil }

    /// The job drops a replay after a week, unless the history has lost it, as in a restore.
    var expiresAt: Timestamp { Timestamp(milliseconds: changedAt.milliseconds &+ 8 * 86_400_000) }

    static let layout = Layout(
        Self.init, .text(\.id), .time(\.changedAt), .value(\.base), .value(\.rules), .value(\.exclusions),
        .flag(\.hasExclusion), .flag(\.hasUsers), .flag(\.changesResults), .optionalTime(\.adoptedAt),
        .fixed(\.importedOrder), .flag(\.usesHistory), .flag(\.isFilled), .value(\.counts))
}

/// A note about a user, who is named again so that a list of values is enough.
struct ReplayedUser: Hashable, FieldCoded {
    var user: [UInt8]
    var time: Timestamp

    static let layout = Layout(Self.init, .bytes(\.user), .time(\.time))
}

extension Leaderboard {
    var replays: ReplayRecord { (hasNotes && !isPlainSet ? self[Note.replays] : nil) ?? ReplayRecord() }

    func store(_ replays: ReplayRecord) {
        changeNotes { $0[Note.replays.bytes] = replays == ReplayRecord() ? nil : replays.encoded }
        restoreDraft()
    }

    /// Reads the draft from the notes, and abandons a fill in progress.
    func restoreDraft() { draft = replays.draft.map(Draft.init) }

    /// The first users who have a note of a kind.
    func users(in prefix: NoteKey<ReplayedUser>, limit: Int = .max) -> [[UInt8]] {
        var users: [[UInt8]] = []
        members.notes.forEach(from: prefix.bytes) { key, value in
            guard key.starts(with: prefix.bytes) else { return false }
            users.append((Note.value(validated: Array(value)) as ReplayedUser).user)
            return users.count < limit
        }
        return users
    }

    var lastExchange: Milestone? { self[Note.lastExchange] }
}

extension Note {
    static let replays = NoteKey<ReplayRecord>("M")
    /// When a replay last exchanged boards.
    static let lastExchange = NoteKey<Milestone>("T")
    /// Until when earlier replays took a user's scores out.
    static func cutoff(of user: [UInt8]) -> NoteKey<ReplayedUser> { NoteKey("K", user) }
    /// A user whom the present replay leaves out.
    static func leftOut(_ user: [UInt8]) -> NoteKey<ReplayedUser> { NoteKey("N", user) }
    static let leftOutUsers = NoteKey<ReplayedUser>("N")
    /// A user whose entries in the draft must be recomputed.
    static func stale(_ user: [UInt8]) -> NoteKey<ReplayedUser> { NoteKey("O", user) }
    static let staleUsers = NoteKey<ReplayedUser>("O")
}

extension SeasonNote {
    /// The rules of a ranking that a replay has left as it was.
    var scoring: NoteKey<Scoring> { NoteKey(in: prefix, "L") }
}
