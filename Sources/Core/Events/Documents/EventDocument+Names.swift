internal import Formats
package import ShardModel

// The history stores no display names. They are added on the way out, so that a reset or an erasure covers old events.
extension EventDocument {
    /// The event's user and former leader, or a season's first places.
    package var mentionedUsers: [[UInt8]] { ((user.map { [$0] } ?? []) + placedUsers).compactMap(Self.name(of:)) }

    /// The event with the profile after each `user` who has one.
    package func named(from names: [[UInt8]: Appearance]) -> EventDocument {
        func nameMember(of user: String) -> String? {
            guard let profile = Self.name(of: user).flatMap({ names[$0] }) else { return nil }
            let fields = profile.details?.fields
            let texts = [
                ("name", profile.name), ("country", fields?.country), ("avatar", fields?.avatar), ("tag", fields?.tag),
            ]
            var members = texts.compactMap { name, text in text.map { "\"\(name)\":\(JSONValue.string($0))" } }
            if profile.isAnonymous { members.append("\"anonymous\":true") }
            return members.isEmpty ? nil : members.joined(separator: ",")
        }
        if names.isEmpty { return self }
        var event = self
        if let member = user.flatMap(nameMember) { event.details = details.isEmpty ? member : "\(member),\(details)" }
        let placed = placedUsers
        if placed.isEmpty { return event }
        // Edits the text, because writing it again could change how numbers look.
        var (done, rest) = ([UInt8](), Array(event.details.utf8)[...])
        for user in placed {
            guard let member = nameMember(of: user), let range = rest.firstRange(of: Array(Self.mention(of: user).utf8))
            else { continue }
            done += rest[..<range.upperBound]
            done += ",\(member)".utf8
            rest = rest[range.upperBound...]
        }
        done += rest
        event.details = String(decoding: done, as: UTF8.self)
        return event
    }

    private var placedUsers: [String] {
        if type.isLead { return (parsedDetails?["previous_leader"]?.string(at: "user")).map { [$0] } ?? [] }
        let endings: [EventType] = [.seasonClosed, .seasonSettled, .levelSettled, .standingsSettled, .resultSettled]
        guard endings.contains(type) else { return [] }
        // Building a tree of the details would cost more than reading and sending the event.
        var object = "{\(details)}"
        return object.withUTF8 { text -> [String] in
            var scanner = JSONScanner(UnsafeRawBufferPointer(text))
            return (try? scanner.placedUsers()) ?? []
        }
    }
}

extension JSONScanner {
    /// The `user` of each element of the members `first` and `winners`.
    fileprivate mutating func placedUsers() throws(JSONError) -> [String] {
        var isFirst = true
        try beginObject()
        guard try skip(toMember: "first", &isFirst) else { return [] }
        let first = try usersOfRows()
        return try skip(toMember: "winners", &isFirst) ? first + usersOfRows() : first
    }

    private mutating func usersOfRows() throws(JSONError) -> [String] {
        var (users, isFirstMember, isFirstPlace) = ([String](), true, true)
        try beginArray()
        while try nextElement(&isFirstPlace) {
            isFirstMember = true
            try beginObject()
            while try skip(toMember: "user", &isFirstMember) {
                if try kind() == .string { users.append(try string().string) } else { try skipValue() }
            }
        }
        return users
    }

    /// False if the object ends first.
    private mutating func skip(toMember wanted: StaticString, _ isFirst: inout Bool) throws(JSONError) -> Bool {
        while let name = try nextName(&isFirst) {
            if name.equals(wanted) { return true }
            try skipValue()
        }
        return false
    }
}
