import Leaderboards
import ShardModel

/// The leagues of a tournament, and the numbers by which seats refer to them.
///
/// A league keeps its number when the definition changes, so no seat is rewritten. Until the first change, the number is the
/// league's *rung*: its index in `names`. Stored as the leagues, then a run of rungs.
/// Invariant: every rung has a number.
struct Ladder {
    /// A number is one byte in the key of an open cohort.
    static let addedCountMax = 192

    let leagues: Leagues
    /// By number. Those beyond the last league stand for the last.
    private(set) var rungs = Array(0..<UInt8(Leagues.countMax))

    var addedCount: Int { rungs.count - Leagues.countMax }

    func rung(of number: Int) -> Int { min(Int(rungs[min(number, rungs.count - 1)]), leagues.names.count - 1) }
    func number(of rung: Int) -> Int { rungs.firstIndex(of: UInt8(rung)) ?? 0 }
    func name(of number: Int) -> String { leagues.name(of: rung(of: number)) }

    /// A league whose name is gone was renamed if a new name takes its place. Otherwise it merges into the one below.
    func changed(to new: Leagues) -> Ladder {
        if new.names == leagues.names { return Ladder(leagues: new, rungs: rungs) }
        var (moved, below) = ([UInt8](), -1)
        for name in leagues.names {
            let isNextNew = below + 1 < new.names.count && !leagues.names.contains(new.names[below + 1])
            below = new.names.firstIndex(of: name) ?? (isNextNew ? below + 1 : below)
            moved.append(UInt8(max(below, 0)))
        }
        let added = (0..<UInt8(new.names.count)).filter { !moved.contains($0) }
        return Ladder(leagues: new, rungs: rungs.indices.map { moved[rung(of: $0)] } + added)
    }
}

extension Ladder: ByteCoded {
    func write(to writer: inout ByteWriter) {
        leagues.write(to: &writer)
        writer.writeRun(rungs)
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        leagues = try reader.readValue()
        rungs = try reader.readArray()
        if leagues.names.isEmpty || rungs.isEmpty { throw .invalid("leagues") }
    }
}

extension Leaderboard {
    var ladder: Ladder? {
        form.definition.contest.tournament?.leagues.map { self[Note.ladder]?.changed(to: $0) ?? Ladder(leagues: $0) }
    }

    /// The ladder at the end of a season. Nil if it hasn't changed since.
    func formerLadder(ofSeasonAt index: Int) -> Ladder? {
        guard members.notes[Note.ladder.bytes] != nil else { return nil }
        for slot in seasons[index...] where slot.window == seasons[index].window {
            if let ladder = self[slot.note.ladder] { return ladder }
        }
        return nil
    }
}

extension Tournaments {
    /// Stores the present ladder if a new definition changes it, for the seats and for the seasons that have ended.
    func keepLadder(
        of leaderboard: Leaderboard, before definition: LeaderboardDefinition, into record: inout RecordBuilder
    ) throws(Refusal) {
        guard leaderboard.hasNotes else { return }
        let (old, new) = (leaderboard.definition.contest.tournament, definition.contest.tournament?.leagues)
        let stored = leaderboard[Note.ladder]
        guard old?.leagues != new,
            let ladder = leaderboard.ladder ?? stored ?? new.map({ Ladder(leagues: $0) })
        else { return }
        if let new, ladder.changed(to: new).addedCount > Ladder.addedCountMax {
            throw .limitReached(what: "leagues ever added to a tournament", limit: Ladder.addedCountMax)
        }
        shard.note(Note.ladder, ladder, in: leaderboard, &record)
        let now = leaderboard.time(at: record.time)
        let ended = leaderboard.seasons.last {
            $0.window == old?.window && ($0.isClosed || $0.season.end ?? .never <= now)
        }
        guard let key = ended?.note.ladder, leaderboard[key] == nil else { return }
        // Nobody moves after a season that had no leagues.
        let applied = old?.leagues == nil ? ladder.changed(to: Leagues(names: ladder.leagues.names)) : ladder
        shard.note(key, applied, in: leaderboard, &record)
    }
}
