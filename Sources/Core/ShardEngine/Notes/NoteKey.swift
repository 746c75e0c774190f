import Leaderboards
import ShardModel

/// The key of a note: a letter and runs. Stored, so never reuse a letter. `Note.validate` lists them too.
/// `ReviewNote` has the letters A to E, and partial restores have the digits 0 to 3.
/// `AttachmentNote` has the digits 6 to 8.
struct NoteKey<Value: ByteCoded> {
    let bytes: [UInt8]

    fileprivate init(in prefix: [UInt8] = [], _ letter: Unicode.Scalar, _ parts: [UInt8]...) {
        var writer = ByteWriter()
        writer.write(UInt8(ascii: letter))
        for part in parts { writer.writeRun(part) }
        bytes = prefix + writer.bytes
    }
}

/// The keys of notes about a whole leaderboard.
enum Note {
    /// The id, as text, under which players joined an event before its start was moved.
    static func seasonID(ofEvent window: String) -> [UInt8] { NoteKey<Field>("e", Array(window.utf8)).bytes }
    /// The last season that a user has joined.
    static func seat(of user: [UInt8]) -> NoteKey<Seat> { NoteKey("p", user) }
    /// A copy of the last seat that a user took while banned, which `Field` doesn't count.
    static func uncountedSeat(of user: [UInt8]) -> NoteKey<Seat> { NoteKey("u", user) }

    // Prefixes, which the id of a struck score follows.
    static let struckScores = NoteKey<PlayerScore>("Q")
    static func strikes(of user: [UInt8]) -> NoteKey<StrikeResult> { NoteKey("P", user) }
    /// Empty notes, with the score and its time before the id.
    static func struckSubmissions(of user: [UInt8]) -> [UInt8] { NoteKey<Field>("R", user).bytes }
    static let allStruckSubmissions = NoteKey<Field>("R").bytes
    static func erasedMember(named placeholder: [UInt8]) -> NoteKey<ErasedMember> { NoteKey("H", placeholder) }
    static func reviewWait(of season: SeasonNote) -> NoteKey<ReviewWait> { NoteKey("J", season.prefix) }
    static let reviewWaits = NoteKey<ReviewWait>("J").bytes
    /// The end of the window's latest season that had a result and isn't kept any longer.
    static func lastDropped(of window: String) -> NoteKey<Milestone> { NoteKey("G", Array(window.utf8)) }
    /// When the last snapshot of a removed window was due. Nothing else tells its snapshots from ordinary seasons.
    static func lastSnapshot(of window: String) -> NoteKey<Milestone> { NoteKey("S", Array(window.utf8)) }

    static func promise(_ transaction: Transaction) -> NoteKey<Promise> { NoteKey("t", transaction.encoded) }
    static let promises = NoteKey<Promise>("t")
    /// The transaction that a user's entries wait for.
    static func hold(on user: [UInt8]) -> NoteKey<Transaction> { NoteKey("h", user) }
    /// The latest transaction that was given up. Neither it nor an earlier one can be decided any more.
    static let fence = NoteKey<Transaction>("f")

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

    static let absences = NoteKey<[Absence]>("U")

    /// The leagues before their last change.
    static let ladder = NoteKey<Ladder>("l")
    /// The rules for groups of the closed seasons that have none of their own.
    static let earlyGroupScorings = NoteKey<[GroupScoring]>("W")
}

/// The keys of notes that go when their season does.
struct SeasonNote {
    let prefix: [UInt8]

    init(window: String, season: String) { prefix = NoteKey<Field>("s", Array(window.utf8), Array(season.utf8)).bytes }

    var field: NoteKey<Field> { NoteKey(in: prefix, "n") }
    /// The cohort that is being filled.
    func openCohort(league: Int, match: [UInt8]) -> NoteKey<Cohort> { NoteKey(in: prefix, "o", [UInt8(league)], match) }
    /// Any cohort. Before log revision 1, its count of players stayed at 1.
    func cohort(named name: [UInt8]) -> NoteKey<Cohort> { NoteKey(in: prefix, "k", name) }
    var openCohorts: [UInt8] { NoteKey<Cohort>(in: prefix, "o").bytes }
    /// The field before the first player joined under log revision 1 or later.
    var uncountedField: NoteKey<Field> { NoteKey(in: prefix, "X") }
    /// The rules for groups when the season was sealed.
    var groupScorings: NoteKey<[GroupScoring]> { NoteKey(in: prefix, "W") }

    /// The rules of a ranking that a replay has left as it was.
    var scoring: NoteKey<Scoring> { NoteKey(in: prefix, "L") }
    /// An empty note that marks a backfill until it is sealed.
    var backfill: [UInt8] { NoteKey<Field>(in: prefix, "b").bytes }
    /// An empty note: entries stay in their groups from the season's end on.
    var groupLock: [UInt8] { NoteKey<Field>(in: prefix, "g").bytes }
    /// An empty note: another leaderboard with the same id closed this season with rewards.
    var paidElsewhere: [UInt8] { NoteKey<Field>(in: prefix, "V").bytes }
    /// The identity in UTF-8 under which another leaderboard with the same id closed this season.
    var identity: [UInt8] { NoteKey<Field>(in: prefix, "Y").bytes }
    /// The rewards as they were when the season was sealed.
    var rewards: NoteKey<[Reward]> { NoteKey(in: prefix, "r") }
    func claim(of user: [UInt8]) -> NoteKey<Claim> { NoteKey(in: prefix, "c", user) }
    func upgrades(of user: [UInt8]) -> NoteKey<[ClaimUpgrade]> { NoteKey(in: prefix, "I", user) }
    /// Written when a user joins a later season, if this one has promoted or demoted them.
    func move(of user: [UInt8]) -> NoteKey<LeagueMove> { NoteKey(in: prefix, "m", user) }
    var result: NoteKey<StoredResult> { NoteKey(in: prefix, "F") }
    /// Missing if the leaderboard had never had a review when the season closed.
    var closing: NoteKey<Milestone> { NoteKey(in: prefix, "G") }
    /// The leagues that applied to this season, and to earlier ones without such a note.
    var ladder: NoteKey<Ladder> { NoteKey(in: prefix, "l") }
}

extension Leaderboard.SeasonSlot {
    var note: SeasonNote { SeasonNote(window: window, season: season.id) }
}
