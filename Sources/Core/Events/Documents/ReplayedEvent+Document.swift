internal import Formats
import Leaderboards
package import ShardModel

extension ReplayedEvent {
    package static let types: Set<EventType> = [.scoreChanged, .scoreKept, .entryRemoved, .entryExpired]

    /// Nil if the event has another type or is damaged. Entries that depend on it are then carried over.
    package init?(_ event: EventDocument, order: UInt64) {
        guard Self.types.contains(event.type), let user = event.user.flatMap(EventDocument.name(of:)) else {
            return nil
        }
        self.init(user: user, order: order, arrivedAt: event.at)
        id = event.id
        let isRead = Array("{\(event.details)}".utf8).withUnsafeBytes { text in
            var scanner = JSONScanner(text)
            return (try? read(&scanner)) != nil
        }
        guard isRead else { return nil }
        // A removal over the Redis protocol has no score, and leaves closed seasons alone.
        if !event.type.isScore { kind = event.type == .entryRemoved && score.count > 0 ? .removal : .departure }
    }

    private mutating func read(_ scanner: inout JSONScanner) throws(JSONError) {
        var submitted: Score?
        var isFirstMember = true
        try scanner.beginObject()
        while let name = try scanner.nextName(&isFirstMember) {
            if let found = try scanner.score(named: name) {
                score = found
            } else if name.equals("submitted") {
                submitted = try scanner.submittedScore()
            } else if name.equals("previous_rank") {
                isFirst = try scanner.skipsNull()
            } else if name.equals("reached_at") {
                at = Timestamp(rfc3339: try scanner.string().raw) ?? at
            } else if name.equals("device_at") {
                deviceAt = Timestamp(rfc3339: try scanner.string().raw)
            } else if name.equals("metadata") {
                try scanner.copyValue(to: &metadata, countMax: .max)
            } else if name.equals("build") {
                build = try scanner.string().string
            } else if name.equals("operator") {
                self.override = SubmissionTerms.Override(rawValue: try scanner.string().string)
            } else if name.equals("level_only") {
                if try scanner.boolean() { self.override = .setOnLevel }
            } else if name.equals("windows") {
                var isFirst = true
                try scanner.beginArray()
                while try scanner.nextElement(&isFirst) { placements.append(try scanner.placement()) }
            } else if name.equals("dimensions") || name.equals("run_dimensions") {
                var isFirst = true
                try scanner.beginObject()
                while let name = try scanner.nextName(&isFirst) {
                    dimensions += [name.string, try scanner.string().string]
                }
            } else {
                try scanner.skipValue()
            }
        }
        if let submitted { score = submitted }
    }
}

extension JSONScanner {
    /// Nil if the member isn't a score. Then nothing was read.
    fileprivate mutating func score(named name: JSONString) throws(JSONError) -> Score? {
        var score = Score()
        if name.equals("score") {
            score.append(Column.Value(try number()))
            return score
        }
        guard name.equals("scores") else { return nil }
        var isFirst = true
        try beginArray()
        while try nextElement(&isFirst) { score.append(Column.Value(try number())) }
        return score
    }

    fileprivate mutating func submittedScore() throws(JSONError) -> Score? {
        var (found, isFirst) = (Score?.none, true)
        try beginObject()
        while let name = try nextName(&isFirst) {
            if let score = try score(named: name) { found = score } else { try skipValue() }
        }
        return found
    }

    fileprivate mutating func placement() throws(JSONError) -> ReplayedEvent.Placement {
        var placement = ReplayedEvent.Placement(SeasonName(window: "", id: ""), isLate: false, isFirst: false)
        var isFirst = true
        try beginObject()
        while let name = try nextName(&isFirst) {
            if name.equals("window") {
                placement.season.window = try string().string
            } else if name.equals("season") {
                placement.season.id = try string().string
            } else if name.equals("previous_rank") {
                placement.isFirst = try skipsNull()
            } else {
                if name.equals("late") { placement.isLate = true }
                try skipValue()
            }
        }
        return placement
    }

    /// Skips a value, and returns whether it is null.
    fileprivate mutating func skipsNull() throws(JSONError) -> Bool {
        var text: [UInt8] = []
        try copyValue(to: &text, countMax: .max)
        return text.elementsEqual("null".utf8)
    }
}
