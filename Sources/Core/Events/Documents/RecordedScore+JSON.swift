package import Formats
package import Leaderboards
package import ShardModel

extension RecordedScore {
    /// The scores among one player's events on one leaderboard, in order of arrival, and the ids of damaged score events.
    package static func list(_ events: [EventDocument], _ definition: LeaderboardDefinition)
        -> (scores: [RecordedScore], unreadable: [String])
    {
        var (scores, unreadable, generation) = ([RecordedScore](), [String](), 0)
        for event in events {
            switch event.type {
            case .scoreStruck, .scoreRestored: generation += 1
            case .entryRemoved, .entryExpired:
                // ZREM, whose event has no details, leaves sealed seasons alone.
                let keepsSealed = event.type == .entryExpired || event.details.isEmpty
                let time = event.type == .entryExpired ? event.expiryTime : definition.time(at: event.at)
                for index in scores.indices {
                    scores[index].noteRemoval(at: keepsSealed ? time : nil)
                }
            case _ where event.type.isScore:
                do {
                    var score = try RecordedScore(event, definition.columns)
                    score.generation = generation
                    scores.append(score)
                } catch {
                    unreadable.append(event.id)
                }
            default: break
            }
        }
        return (scores, unreadable)
    }

    private struct Unreadable: Error {}

    private init(_ event: EventDocument, _ columns: [Column]) throws {
        // Metadata comes last, and may be more than a `JSONValue` can hold.
        let details = Array(event.details.utf8)
        let end = details.firstRange(of: #","metadata":{"#.utf8)?.lowerBound ?? details.count
        let document = try (Array("{".utf8) + details[..<end] + "}".utf8).withUnsafeBytes { try JSONValue($0) }
        guard let sent = ReplayedEvent(event, order: 0), let result = document.score("score", columns) else {
            throw Unreadable()
        }
        let submitted = document["submitted"]?.score("score", columns)
        self.init(id: event.id, receivedAt: event.at, at: sent.at, score: submitted ?? result)
        (metadata, build, self.override, deviceAt) = (sent.metadata, sent.build, sent.override, sent.deviceAt)
        (previous, self.result) = (document.score("previous_score", columns), result)
        if case .object(let members)? = document["run_dimensions"] {
            runDimensions = members.compactMap {
                guard case .string(let value) = $0.value else { return nil }
                return FeedEvent.Dimension(name: $0.name, value: value)
            }
        }
        guard case .array(let windows)? = document["windows"] else { return }
        seasons = windows.compactMap {
            guard case .string(let window)? = $0["window"], case .string(let id)? = $0["season"] else { return nil }
            return SeasonEffect(
                SeasonName(window: window, id: id), result: $0.score("score", columns),
                isFirst: $0["previous_rank"] == .null)
        }
    }
}

extension EventDocument {
    /// The time of an `entry.expired` by its leaderboard's clock.
    var expiryTime: Timestamp {
        guard let name = details.firstRange(of: #""reached_at":""#) else { return at }
        return Timestamp(rfc3339: String(details[name.upperBound...].prefix { $0 != "\"" })) ?? at
    }
}

extension JSONValue {
    /// The member `name` or its plural, in the types of the columns.
    fileprivate func score(_ name: String, _ columns: [Column]) -> Score? {
        let values = if case .array(let values)? = self[name + "s"] { values } else { [self[name] ?? .null] }
        guard values.count == columns.count else { return nil }
        var score = Score()
        for (value, column) in zip(values, columns) {
            switch (value, column.type) {
            case (.integer(let number), .integer): score.append(.integer(number))
            case (.integer(let number), .decimal): score.append(.decimal(Double(number)))
            case (.decimal(let number), .decimal): score.append(.decimal(number))
            default: return nil
            }
        }
        return score
    }
}

extension JSONWriter {
    package mutating func members(of subject: PlayerScore) {
        let recorded = subject.score
        member("id", recorded.id)
        member("user", EventDocument.text(of: subject.user))
        score(recorded.score)
        member("reached_at", recorded.at)
        member("received_at", recorded.receivedAt)
        if let build = recorded.build { member("build", build) }
        if let other = recorded.override { member("operator", other.name) }
        if let dimensions = recorded.runDimensions { member("run_dimensions", dimensions) }
        metadata(recorded.metadata)
        member("struck", subject.struckAt != nil)
        member("struck_at", subject.struckAt)
    }

    package mutating func members(of result: StrikeResult) {
        members(of: result.subject)
        member("changed", result.isChange)
        member("exact", result.warnings.isEmpty)
        name("warnings")
        array(StrikeWarning.allCases.filter(result.warnings.contains)) { writer, warning in
            writer.object {
                $0.member("code", warning.code)
                $0.member("message", warning.message)
            }
        }
        name("rankings")
        array(result.changes) { writer, change in
            writer.object {
                $0.member("window", change.season?.window)
                $0.member("season", change.season?.id)
                $0.member("dimension", change.level.map { "\($0.name):\($0.value)" })
                $0.entry("before", change.before)
                $0.entry("after", change.after)
            }
        }
    }

    mutating func member(_ label: StaticString, _ dimensions: [FeedEvent.Dimension]) {
        name(label)
        object {
            for dimension in dimensions {
                $0.name(escaping: dimension.name)
                $0.string(dimension.value)
            }
        }
    }

    private mutating func entry(_ label: StaticString, _ entry: StoredEntry?) {
        name(label)
        guard let entry else { return null() }
        object {
            $0.score(entry.score)
            $0.member("updated_at", entry.at)
            $0.metadata(entry.metadata)
        }
    }

    mutating func metadata(_ bytes: [UInt8]) {
        if bytes.isEmpty { return }
        name("metadata")
        json(bytes)
    }
}
