import Leaderboards
import ShardModel

/// The note of a closed season: how its standings were counted when it closed.
struct StandingsTerms: Equatable, ByteCoded {
    let rule: StandingsRule
    /// A bit for each value's number. A number isn't reused while a season has entries on its level.
    private var retired: [UInt8] = []

    init(_ rule: StandingsRule, in whole: Leaderboard) {
        self.rule = rule
        guard whole.hasManagedLevels, let dimension = whole.form.dimension(named: rule.dimension.utf8) else { return }
        for (number, value) in zip(1..., whole.members.valueNames(dimension: dimension))
        where whole.isRetired(value, dimension: dimension) {
            while retired.count <= number / 8 { retired.append(0) }
            retired[number / 8] |= 1 << UInt8(number % 8)
        }
    }

    func isRetired(_ number: UInt32) -> Bool {
        number / 8 < retired.count && retired[Int(number / 8)] & (1 << UInt8(number % 8)) != 0
    }

    func write(to writer: inout ByteWriter) {
        rule.write(to: &writer)
        writer.writeRun(retired)
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        rule = try StandingsRule(from: &reader)
        retired = try reader.readArray()
    }
}

extension Leaderboard {
    /// A rule that was added after a season closed applies as it is now.
    ///
    /// - Parameter slot: nil for all-time, and for a season without scores
    func standingsRule(in slot: SeasonSlot?) -> StandingsRule? {
        standingsTerms(of: slot)?.rule ?? form.definition.contest.standings
    }

    func standingsTerms(of slot: SeasonSlot?) -> StandingsTerms? {
        guard form.hasLevels, hasNotes, let slot, slot.isClosed else { return nil }
        return members.notes.decoded(slot.note.standingsTerms)
    }
}

extension SeasonNote {
    var standingsTerms: [UInt8] { prefix + [0xB6] }
}
