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

    /// The members of an event's `data`, with as many of a season's first places or winners as a message can have.
    package static func data(of event: EventDocument) -> String {
        var event = event
        var data = event.data
        let list = event.type == .resultSettled ? "winners" : "first"
        guard data.utf8.count > dataByteCountMax, case .object(var members)? = event.parsedDetails,
            let index = members.firstIndex(where: { $0.name == list }), case .array(let rows) = members[index].value
        else { return data }
        if let more = members.firstIndex(where: { $0.name == "more" }) { members[more].value = .boolean(true) }
        var count = rows.count
        while data.utf8.count > dataByteCountMax, count > 0 {
            count = min(count - 1, count * dataByteCountMax / data.utf8.count)
            members[index].value = .array(Array(rows.prefix(count)))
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
}

extension EventType {
    /// The events of which messages of some types are made. Without any types: all but scores, which would be thousands
    /// of requests a second, and those that must be asked for.
    ///
    /// - Parameter forChat: a channel hears of a season's end from several of its events
    package static func behind(messageTypes names: [String], forChat: Bool = false) -> Set<EventType> {
        let ends = [seasonClosed.name, seasonSettled.name, resultSettled.name]
        var names = forChat && names.contains(where: ends.contains) ? names + ends : names
        if forChat, names.contains(leaderChanged.name) { names.append(levelLeaderChanged.name) }
        let named = allCases.filter { !$0.isOutcome && (names.isEmpty ? !$0.isOptIn : names.contains($0.name)) }
        return Set(named + names.compactMap(TopEntry.source))
    }
}
