internal import EventHistories
internal import Events
internal import Leaderboards
internal import ShardModel

/// A stored event whose id also occurs earlier in the history.
///
/// A reader that takes its log for replaced notes an `other_history` gap and reads again from a checkpoint. Records that
/// turn out to be the same yield their events again. So duplicates only occur after such a gap, up to its last record.
struct DuplicateEvent: Sendable {
    var event: EventDocument
    var origin: EventOrigin?
    var place: EventPlace
    var original: EventPlace
}

/// The record that an event was made from.
struct EventOrigin: Sendable {
    var shard: Int64
    var record: Int64

    /// Nil for an id that identifies a season or a cause instead of a record.
    ///
    /// - Parameter id: as `EventID` writes it
    init?(_ id: String) throws(SQLError) {
        let parts = id.split(separator: "_", maxSplits: 3)
        if parts.count >= 3, parts[1].allSatisfy(\.isLetter) { return nil }
        guard parts.count == 4, let shard = Int64(parts[1]), let record = Int64(parts[2]) else {
            throw .failed("the event id \(id) in the history is damaged")
        }
        (self.shard, self.record) = (shard, record)
    }
}

extension HistorySchema {
    /// Whether a gap may be followed by duplicates.
    static let isUncheckedGap = """
        reason = '\(FeedGap.Reason.otherHistory.rawValue)'
            AND turn > COALESCE((SELECT value FROM history_turn WHERE id = 2), 0)
        """
}

private typealias Suspect = (event: EventDocument, origin: EventOrigin?, place: EventPlace)

extension SQLConnection {
    /// Takes one small query unless there are unchecked gaps.
    func duplicates(in page: EventPage, of project: String) throws(SQLError) -> [DuplicateEvent] {
        let suspects = try suspects(in: page)
        guard let earliest = suspects.map(\.event.at).min() else { return [] }
        var query = EventQuery(project: project)
        // The node that stored the original may have a slower clock.
        query.since = earliest.advanced(by: .seconds(-600))
        let from = try start(of: query)
        let volumes = try volumes(from: from, through: page.end.turn)
        // By id and time: a season that closes again after a restore has the same id, but may have other winners.
        var firsts: [String: [Int64: EventPlace]] = [:]
        func note(_ id: String, at time: Int64, _ place: EventPlace) {
            firsts[id, default: [:]][time] = min(firsts[id]?[time] ?? place, place)
        }
        // Ids have no index. Members have one, and events without a member are among the news.
        for (user, own) in Dictionary(grouping: suspects, by: \.event.user) {
            var values: [SQLValue] = [.text(project), .integer(from.turn), .integer(page.end.turn)]
            if let user { values.append(.text(user)) }
            let indexed = user == nil ? HistorySchema.isNews : "member = $4"
            for volume in volumes {
                let rows = try run(values, each: own.map { [.text($0.event.id)] }) {
                    "SELECT id, at, turn, number FROM history_events_\(volume)"
                        + " WHERE project = $1 AND turn >= $2 AND turn <= $3 AND \(indexed) AND id IN (\($0))"
                }
                for var row in rows { try note(row.text(), at: row.integer(), row.place()) }
            }
        }
        let ids = Set(suspects.map(\.event.id))
        let range = ScoreRange(of: suspects.compactMap(\.event.user), after: from, before: page.end)
        for volume in volumes where suspects.contains(where: \.event.type.isOutcome) {
            let copies = try scores(of: project, in: volume)?.events(range, limit: .max) {
                ids.contains($0.id.description)
            }
            for (place, event) in copies ?? [] { note(event.id, at: event.at.milliseconds, place) }
        }
        return suspects.compactMap { suspect in
            guard let first = firsts[suspect.event.id]?[suspect.event.at.milliseconds], first < suspect.place else {
                return nil
            }
            return DuplicateEvent(event: suspect.event, origin: suspect.origin, place: suspect.place, original: first)
        }
    }

    /// The events of records that were read more than once.
    private func suspects(in page: EventPage) throws(SQLError) -> [Suspect] {
        guard let end = page.places.last else { return [] }
        let lastRecords = try run(
            "SELECT shard, MAX(last_record) FROM history_gaps WHERE \(HistorySchema.isUncheckedGap) AND turn <= $1"
                + " GROUP BY shard", .integer(end.turn)
        ).dictionary { row throws(SQLError) in (try row.integer(), try row.integer()) }
        if lastRecords.isEmpty { return [] }
        let all = try zip(page.events, page.places).map { event, place throws(SQLError) -> Suspect in
            (event, try EventOrigin(event.id), place)
        }
        return all.filter { $0.origin.map { $0.record <= lastRecords[$0.shard] ?? -1 } ?? true }
    }
}
