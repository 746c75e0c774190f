import Events
import Formats
import Leaderboards
import PageParts
import ShardModel

/// The members of an event that only its type has.
struct Details {
    private let json: JSONValue?

    init(_ event: EventDocument) {
        json = Array("{\(event.details)}".utf8).withUnsafeBytes { try? JSONValue($0) }
    }

    /// `, 2026-W47`
    func of(_ name: String) -> HTML {
        guard case .string(let text)? = json?[name] else { return "" }
        return ", \(text)"
    }

    func text(_ name: String, decimals: Int = 0, _ formatter: ValueFormatter = ValueFormatter()) -> String? {
        var value = json?[name]
        if name == "score", case .array(let columns)? = json?["scores"] { value = columns.first }
        return switch value {
        case .string(let text)?: text
        case .integer(let number)?: formatter.text(.integer(number))
        case .decimal(let number)?: formatter.text(.decimal(number), decimals: decimals)
        default: nil
        }
    }

    /// The level that a `level.*` event is about.
    var level: FeedEvent.Dimension? {
        guard let name = text("dimension"), let value = text("value") else { return nil }
        return FeedEvent.Dimension(name: name, value: value)
    }

    /// Whether a score was set on all of these levels.
    func isRun(on levels: [FeedEvent.Dimension]) -> Bool {
        levels.allSatisfy { json?["run_dimensions"]?[$0.name] == .string($0.value) }
    }

    /// The first column of a score.
    var score: Double? {
        if let number = json?["score"]?.number { return number }
        guard case .array(let values)? = json?["scores"] else { return nil }
        return values.first?.number
    }

    /// A number as JSON has it, as people read it.
    static func number(_ json: String, _ formatter: ValueFormatter) -> String {
        if let number = ClientNumber.opaque(json, as: Int64.self) { return formatter.text(.integer(number)) }
        return ClientNumber.decimal(json, in: ClientNumber.scores).map { formatter.text(.decimal($0)) } ?? json
    }

    /// Who was first at the end of a season.
    var winner: String? {
        guard case .array(let first)? = json?["first"], case .string(let name)? = first.first?["user"] else {
            return nil
        }
        return name
    }

    var winningClan: String? {
        guard case .array(let first)? = json?["first"] else { return nil }
        return first.first?.string(at: "group")
    }
}
