internal import Formats
package import Leaderboards
package import ShardModel

/// Events as messages for webhooks: the same document as everywhere.
package enum EventMessage {
    /// Standard Webhooks wants messages below 20 kB. This leaves room for what is around the data.
    package static let dataByteCountMax = 19_000

    /// The body of a message.
    ///
    /// - Parameters:
    ///   - data: members in JSON, without braces
    ///   - isLate: events of the same leaderboard that came after it may have been sent before
    package static func body(
        id: String, type: String, at time: Timestamp, data: String, isLate: Bool = false
    ) -> [UInt8] {
        var writer = JSONWriter(capacity: data.utf8.count + 256)
        writer.object {
            $0.member("id", id)
            $0.member("type", type)
            $0.member("timestamp", time)
            $0.name("data")
            $0.object { if !data.isEmpty { $0.json(Array(data.utf8)) } }
            if isLate { $0.member("late", true) }
        }
        return Array(writer.text.utf8)
    }

    /// The members of an event's `data`, with as many of a season's first places as a message can have.
    package static func data(of event: EventDocument) -> String {
        var event = event
        var data = event.data
        guard data.utf8.count > dataByteCountMax, let (rest, first) = event.firstPlaces else { return data }
        var count = first.count
        while data.utf8.count > dataByteCountMax, count > 0 {
            count = min(count - 1, count * dataByteCountMax / data.utf8.count)
            let members = rest + [JSONValue.Member("first", .array(Array(first.prefix(count))))]
            event.details = String(JSONValue.object(members).description.dropFirst().dropLast())
            data = event.data
        }
        return data
    }
}

extension EventDocument {
    fileprivate var data: String {
        var writer = JSONWriter(capacity: details.utf8.count + 256)
        writer.data(of: self)
        return String(writer.text.dropFirst().dropLast())
    }

    /// The first places of an ended season, and the other details. Nil for other events.
    var firstPlaces: (rest: [JSONValue.Member], first: [JSONValue])? {
        let document = parsedDetails
        guard case .object(let members)? = document, case .array(let first)? = document?["first"] else { return nil }
        return (members.filter { $0.name != "first" }, first)
    }
}

extension EventType {
    /// The events of which messages of some types are made. Without any types: all but scores, which would be thousands
    /// of requests a second, and those that must be asked for.
    ///
    /// - Parameter forChat: a channel gets a season's podium from its closing or its settlement, so it needs both
    package static func behind(messageTypes names: [String], forChat: Bool = false) -> Set<EventType> {
        let ends = [seasonClosed.name, seasonSettled.name]
        let names = forChat && names.contains(where: ends.contains) ? names + ends : names
        let named = allCases.filter { !$0.isOutcome && (names.isEmpty ? !$0.isOptIn : names.contains($0.name)) }
        return Set(named + names.compactMap(TopEntry.source))
    }
}
