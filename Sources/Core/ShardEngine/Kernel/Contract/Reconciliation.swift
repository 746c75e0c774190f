import Leaderboards
import ShardModel

/// Applies later erasures, bans, strikes and claims to a leaderboard from a backup.
///
/// Where one can't be repeated exactly, it errs on the safe side and says so: a player is hidden, or a season loses its
/// unclaimed rewards. Precondition: the parts and all seasons are in memory.
final class Reconciliation {
    struct Copy {
        let commitments: Commitments
        /// Its claims and strikes. Nil for a tombstone.
        var notes: Notes?
    }

    let shard: Shard
    let whole: Leaderboard
    /// The latest first.
    let copies: [Copy]
    let projectBans: [[UInt8]]
    /// The players with an atomic submission that the node entered only after the backup, but that counts here.
    var committed: Set<[UInt8]> = []
    var warnings: [String] = []
    /// The players who were erased after the backup.
    private(set) var erased: [[UInt8]] = []
    /// What components do once the erasures and bans have been repeated.
    var afterErasures: [DeferredChange] = []

    /// The copies of this very leaderboard, as opposed to others that were created with its id.
    var ownCopies: [Copy] { copies.filter { $0.commitments.incarnation == whole.incarnation } }
    var wholeAndParts: [Leaderboard] {
        [whole] + shard.partNumbers(of: whole).map(shard.residentLeaderboard)
    }

    init(_ whole: Leaderboard, in shard: Shard, with survey: RestoreSurvey) throws(ByteReader.Problem) {
        var copies: [Copy] = []
        for commitments in survey.commitments ?? [] {
            var notes = Notes()
            for field in survey.notes[commitments.deletedAt] ?? [] {
                try Note.validate(field.value, forKey: field.name)
                notes[field.name] = field.value
            }
            copies.append(Copy(commitments: commitments, notes: commitments.bannedNames == nil ? nil : notes))
        }
        (self.shard, self.whole, self.copies, projectBans) = (shard, whole, copies, survey.projectBans)
    }

    /// Returns the warnings.
    func run(repeating erasures: [ErasureList.Erasure], _ record: inout RecordBuilder) -> [String] {
        erased = erasures.map(\.user)
        followTestClock(&record)
        shard.broadcast(.partialRestore(self), into: &record)
        let banned = copies.map { Set($0.commitments.banned) }
        let traces = Set(banned.joined()).union(projectBans.map { IDHash(of: $0) })
        for erasure in erasures where !whole.members.isPseudonym(erasure.user) {
            // A banned player keeps no place, and the erasure ends the ban.
            if erasure.wasBanned || whole.members.hasForfeited(erasure.user, accordingTo: traces) {
                ban(erasure.user, &record)
            }
            PlayerErasure(of: erasure.user, from: whole, erasure.kind, in: shard, &record).run(&record)
        }
        // These aren't members, but bans still apply to them.
        let absent = erasures.filter { $0.kind != .complete }.map(\.user) + whole.members.pseudonyms
        for (copy, hashes) in zip(copies, banned) {
            let names =
                copy.commitments.bannedNames
                ?? players(among: copy.commitments.banned) + absent.filter { hashes.contains(IDHash(of: $0)) }
            for user in names { ban(user, &record) }
        }
        for change in exchange(&afterErasures, with: []) { change(&record) }
        return warnings
    }

    /// A test clock never goes back.
    private func followTestClock(_ record: inout RecordBuilder) {
        guard let offset = ownCopies.first?.commitments.clockOffsetMilliseconds,
            offset > whole.form.definition.clockOffsetMilliseconds
        else { return }
        for leaderboard in wholeAndParts {
            var definition = leaderboard.definition
            definition.clockOffsetMilliseconds = offset
            shard.redefine(leaderboard, definition, into: &record)
        }
    }

    func players(among hashes: [IDHash]) -> [[UInt8]] {
        let wanted = Set(hashes)
        return wanted.isEmpty ? [] : whole.names { wanted.contains(IDHash(of: $0)) }
    }

    /// False if they were banned already.
    @discardableResult
    func ban(_ user: [UInt8], _ record: inout RecordBuilder) -> Bool {
        let marks = whole.localMarks(of: user)
        guard marks & Commitments.banMarks == 0 else { return false }
        shard.setMarks(
            marks | HidingReason.leaderboard.rawValue, of: user, on: whole, includingParts: true, into: &record)
        return true
    }
}
