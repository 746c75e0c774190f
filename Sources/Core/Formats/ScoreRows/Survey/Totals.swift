/// Finds rows that sum up a table. Such a row has both the label and the value of a total or an average, so a player
/// can have either one.
struct Totals {
    private struct Sum {
        var (value, count) = (0.0, 0.0)

        mutating func add(_ score: Double) { (value, count) = (value + score, count + 1) }

        func explains(_ score: Double, _ label: Label) -> Bool {
            guard count > 1, value != 0 else { return false }
            if label == .total { return abs(score - value) <= abs(value) / 1000 }
            return abs(score - value / count) <= (score == score.rounded() ? 0.5 : 0.05)
        }
    }

    enum Label: String {
        case total, average

        init?(of user: String) {
            let word: String? = user.scanned { bytes in
                switch Unicode.Scalar((bytes.first ?? 0) | 0x20) {
                case "a", "d", "g", "s", "t": break
                default: return nil
                }
                let word = bytes.prefix(12).prefix { $0 != UInt8(ascii: " ") && $0 != UInt8(ascii: ":") }
                return word.count > 11 || word.contains(where: \.isDigit) ? nil : String(decoding: word, as: UTF8.self)
            }
            guard let word else { return nil }
            switch word.lowercased() {
            case "total", "totals", "subtotal", "sum", "summe", "gesamt", "gesamtsumme": self = .total
            case "grand" where user.lowercased().hasPrefix("grand total"): self = .total
            case "average", "avg", "durchschnitt": self = .average
            default: return nil
            }
        }
    }

    private let subtotalCountMax: Int
    private var (table, section) = (Sum(), Sum())
    private var subtotals: Set<Double> = []

    init(subtotalCountMax: Int) { self.subtotalCountMax = subtotalCountMax }

    mutating func add(_ score: Double, _ label: Label?) {
        guard let label else {
            table.add(score)
            return section.add(score)
        }
        guard table.explains(score, label) || section.explains(score, label) else { return }
        if subtotals.count < subtotalCountMax { subtotals.insert(score) }
        if label == .total { section = Sum() }
    }

    func contains(_ score: Double, _ label: Label) -> Bool { subtotals.contains(score) || table.explains(score, label) }
}
