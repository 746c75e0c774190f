import Leaderboards
import RankTrees
package import ShardModel

// Erasures that keep bans. Each restores them in the same step, so no score can get in between.
extension Shard {
    /// Unless the erasure is complete, the result says only whether the player had an entry, and so reveals no ban.
    func erase(
        _ user: [UInt8], fromWhole leaderboard: Leaderboard, _ kind: ErasureKind, into record: inout RecordBuilder
    ) throws(Refusal) -> Bool {
        let notes = byteCount(toEraseNotesOf: user, in: leaderboard, &record)
        try reserveRoom(toWithdraw: user, from: leaderboard, extra: notes, &record)
        if kind == .complete { return erase(user, fromWhole: leaderboard, into: &record) }
        let member = user.withUnsafeBytes { leaderboard.members.table.find($0) }
        let hadEntry = member.flatMap { leaderboard.allTime.slot(of: $0) } != nil
        let wasHidden = leaderboard.localMarks(of: user) != 0
        var seats: [(key: NoteKey<Seat>, seat: Seat)] = []
        if kind == .keepingBansAndSeats, let round = try? Round(of: leaderboard, at: leaderboard.time(at: record.time))
        {
            for key in [Note.seat(of: user), Note.uncountedSeat(of: user)] {
                if let seat = leaderboard[key], seat.season == round.season.id { seats.append((key, seat)) }
            }
        }
        // A player with an account returns with the same ID, and could send a struck score again.
        var struck: [[UInt8]] = []
        if kind == .keepingBansAndSeats {
            leaderboard.members.notes.forEachNote(withPrefix: Note.struckSubmissions(of: user)) { key, _ in
                struck.append(Array(key))
            }
        }
        _ = erase(user, fromWhole: leaderboard, into: &record)
        for key in struck {
            carryOut(NoteOperation(leaderboard: leaderboard.number, key: key, value: []), into: &record)
        }
        for (key, seat) in seats { note(key, seat, in: leaderboard, &record) }
        if wasHidden {
            // The reviews are gone, so hiding by a review becomes a ban.
            let ban = HidingOperation(
                leaderboard: leaderboard.number, user: user, marks: HidingReason.leaderboard.rawValue,
                includesParts: false, isAnnounced: false)
            begin(.hiding, in: &record)
            ban.write(to: &record.writer)
            apply(ban)
        }
        return hadEntry
    }

    package func forgetKeepingBan(
        project: String, user: [UInt8], isTold: Bool, into record: inout RecordBuilder
    ) throws(Refusal) {
        let wasBanned = user.withUnsafeBytes { usage[project]?.banned?.contains($0) ?? false }
        let hiding = adoptions.keysWithCase(of: user, in: project).filter {
            adoptions.playerCase(of: user, in: $0).hides
        }
        try forget(project: project, user: user, isTold: isTold, into: &record)
        for key in hiding where adoptions.hasRoomForEvents(in: record) {
            adoptions.carryOut(.moderate(key, PlayerCase(user: user, ban: .direct)), into: &record)
        }
        if wasBanned { try setBanned(true, project: project, user: user, isTold: false, into: &record) }
    }
}
