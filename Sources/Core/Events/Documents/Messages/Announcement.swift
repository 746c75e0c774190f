package import Formats
package import Leaderboards

/// An event as plain text for a chat channel: "Mona took the lead with 1:23.456 on Harbour GP."
package struct Announcement {
    package static let defaultTypes = ["leader.changed", "season.closed"]
    /// The types that have a sentence. Bans have none, since players read these channels.
    package static let types = defaultTypes + [TopEntry.type, "review.opened"]

    private static let nameLengthMax = 64
    private static let places = ["1st", "2nd", "3rd"]

    private let type: String
    private let data: JSONValue
    private let definition: LeaderboardDefinition

    /// - Parameter definition: nil if the leaderboard is gone
    package init(type: String, data: JSONValue, on definition: LeaderboardDefinition?) {
        self.type = type
        self.data = data
        self.definition = definition ?? LeaderboardDefinition(columns: [])
    }

    /// Nil for other types than `types`.
    package var text: String? {
        let title = definition.title ?? Self.inert(data.string(at: "leaderboard") ?? "")
        let season = data.string(at: "season") ?? ""
        let ranking = season.isEmpty ? title : "\(title) (\(season))"
        switch type {
        case "leader.changed": return "\(player(data)) took the lead with \(score(data)) on \(ranking)."
        case TopEntry.type:
            guard case .integer(let rank)? = data["rank"] else { return nil }
            return "\(player(data)) reached rank \(rank) with \(score(data)) on \(ranking)."
        case "season.closed":
            let heading = data["test"] == nil ? "\(ranking) has ended." : "Test: if \(ranking) ended now."
            return ([heading] + podium).joined(separator: "\n")
        case "review.opened": return "A score of \(player(data)) on \(title) is waiting for review."
        default: return nil
        }
    }

    private var podium: [String] {
        guard case .array(let first)? = data["first"] else { return [] }
        return first.prefix(Self.places.count).compactMap { entry -> String? in
            guard case .integer(let rank)? = entry["rank"], (1...Self.places.count).contains(Int(rank)) else {
                return nil
            }
            return "\(Self.places[Int(rank) - 1]): \(player(entry)), \(score(entry))"
        }
    }

    private func player(_ entry: JSONValue) -> String {
        Self.inert(entry.string(at: "name") ?? GuestLabel.text(for: entry.string(at: "user") ?? "Somebody"))
    }

    private func score(_ entry: JSONValue) -> String {
        var values = [entry["score"] ?? .null]
        if case .array(let all)? = entry["scores"] { values = all }
        let texts = values.enumerated().map { column, value -> String in
            switch value {
            case .integer(let number): definition.formatter(column: column).text(.integer(number))
            case .decimal(let number): definition.formatter(column: column).text(.decimal(number))
            default: value.description
            }
        }
        return texts.joined(separator: " · ")
    }

    /// Untrusted text on one line, in which no chat client finds a link, an invitation, a mention or an emoji code.
    private static func inert(_ name: String) -> String {
        var text = ""
        for scalar in name.unicodeScalars.prefix(nameLengthMax) {
            text.unicodeScalars.append(scalar.breaksLayout ? " " : scalar)
            if ".:@。".unicodeScalars.contains(scalar) { text += "\u{200B}" }
        }
        if name.unicodeScalars.count > nameLengthMax { text += "…" }
        // An isolate keeps such a name from reordering the sentence around it.
        return text.unicodeScalars.contains(where: isRightToLeft) ? "\u{2068}\(text)\u{2069}" : text
    }

    private static func isRightToLeft(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar.value {
        case 0x590...0x8FF, 0x200F, 0xFB1D...0xFDFF, 0xFE70...0xFEFC, 0x10800...0x10FFF, 0x1E800...0x1EFFF: true
        default: false
        }
    }
}

extension JSONValue {
    package func string(at name: String) -> String? {
        if case .string(let text)? = self[name] { text } else { nil }
    }
}
