import Leaderboards
import ShardModel

/// How standings were counted when a season ended. A closed season has it as a note.
struct StandingsTerms: Equatable, ByteCoded {
    let rule: StandingsRule
    /// A bit for each value's number. A number isn't reused while a season has entries on its level.
    private var retired: [UInt8] = []

    /// Nil without standings.
    ///
    /// - Parameter former: nil for the present terms
    init?(_ former: SeasonTerms?, in whole: Leaderboard) {
        guard let rule = (former?.contest ?? whole.form.definition.contest).standings else { return nil }
        self.rule = rule
        guard former.map({ !$0.retired.isEmpty }) ?? whole.hasManagedLevels,
            let dimension = whole.form.dimension(named: rule.dimension.utf8)
        else { return }
        let hashes = former.map { Set($0.retired) }
        for (number, value) in zip(1..., whole.members.valueNames(dimension: dimension))
        where hashes?.contains(IDHash(of: value)) ?? whole.isRetired(value, dimension: dimension) {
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
    /// A rule that was added after a season ended applies as it is now.
    ///
    /// - Parameter slot: nil for all-time, and for a season without scores
    func standingsRule(in slot: SeasonSlot?) -> StandingsRule? {
        standingsTerms(of: slot)?.rule ?? form.definition.contest.standings
    }

    func standingsTerms(of slot: SeasonSlot?) -> StandingsTerms? {
        guard form.hasLevels, hasNotes, let slot else { return nil }
        if slot.isClosed { return members.notes.decoded(slot.note.standingsTerms) }
        return formerTerms(of: slot.season, window: slot.window).flatMap { StandingsTerms($0, in: self) }
    }
}

extension SeasonNote {
    var standingsTerms: [UInt8] { prefix + [0xB6] }
}
