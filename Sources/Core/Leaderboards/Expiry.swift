/// Rules by which a leaderboard removes old entries and seasons.
package struct Expiry: Hashable, Sendable {
    /// A member's entries leave the open rankings after this many days without a score. Nil: they stay.
    package var idleDays: Int?
    /// How many ended seasons of each window are kept. Nil: all of them.
    package var seasonsKept: Int?
    /// Attachments are removed this many days after their scores, and their entries stay. Nil: they stay too.
    package var attachmentDays: Int?
    /// The day on which `idleDays` was set, counted from 1970: members who were there before count from then on. Not
    /// for clients.
    package var idleSince = 0

    package init(idleDays: Int? = nil, seasonsKept: Int? = nil) {
        self.idleDays = idleDays
        self.seasonsKept = seasonsKept
    }

    package static let idleDaysMax = 3650
    package static let seasonsKeptMax = 1000

    package var isEmpty: Bool { idleDays == nil && seasonsKept == nil && attachmentDays == nil }

    func problems() -> [DefinitionProblem] {
        var problems: [DefinitionProblem] = []
        if let idleDays, !(1...Self.idleDaysMax).contains(idleDays) {
            problems.add(
                "expire.idle_days", "range", "Entries expire after 1 to \(Self.idleDaysMax) days without a score.")
        }
        if let seasonsKept, !(1...Self.seasonsKeptMax).contains(seasonsKept) {
            problems.add("expire.seasons_kept", "range", "A window keeps 1 to \(Self.seasonsKeptMax) ended seasons.")
        }
        if let attachmentDays, !(1...Self.idleDaysMax).contains(attachmentDays) {
            problems.add("expire.attachment_days", "range", "Attachments expire after 1 to \(Self.idleDaysMax) days.")
        }
        return problems
    }
}

extension Timestamp {
    /// Days since 1970, in UTC.
    package var day: Int { Int(flooredQuotient(milliseconds, CivilTime.millisecondsPerDay)) }

    /// The beginning of a day in UTC.
    package init(day: Int) { self.init(milliseconds: Int64(day) * CivilTime.millisecondsPerDay) }
}
