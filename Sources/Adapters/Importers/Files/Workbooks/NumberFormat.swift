import Formats
import Leaderboards

/// What a cell's format says about its number. Workbooks store dates and durations as days (ECMA-376, 18.8.30 and 31).
enum NumberFormat: Equatable {
    case plain
    case date
    case duration
    /// With leading zeros, as in `00042`.
    case padded(width: Int)

    /// The format of each cell style.
    static func all(in styles: ZipArchive.Entry?) throws -> [NumberFormat] {
        var (custom, formats, isInCellStyles) = ([Int: NumberFormat](), [NumberFormat](), false)
        try XMLReader.read(styles) { event in
            if case .end("cellXfs", _) = event { throw XMLReader.Stop() }
            guard case .start(let name, let attributes) = event else { return }
            let id = ClientNumber.opaque(attributes["numFmtId"], as: Int.self) ?? 0
            switch name {
            case "numFmt": custom[id] = NumberFormat(code: attributes["formatCode"] ?? "")
            case "cellXfs": isInCellStyles = true
            case "xf" where isInCellStyles: formats.append(custom[id] ?? NumberFormat(builtIn: id))
            default: break
            }
        }
        return formats
    }

    private init(builtIn id: Int) {
        switch id {
        case 14...19, 22, 27...31, 34...36, 50...58: self = .date
        case 20, 21, 32, 33, 45...47: self = .duration
        default: self = .plain
        }
    }

    init(code: String) {
        let symbols = Self.symbols(in: code)
        if symbols.contains(where: "yd".contains) || symbols.contains("am/pm") {
            self = .date
        } else if symbols.contains(where: "hs".contains) {
            self = .duration
        } else if symbols.contains("m") {
            self = .date
        } else {
            self = symbols.count > 1 && symbols.allSatisfy { $0 == "0" } ? .padded(width: symbols.count) : .plain
        }
    }

    /// The section for positive numbers, without literals, colours and locales. An elapsed time such as `[mm]` becomes `h`.
    private static func symbols(in code: String) -> String {
        var (rest, symbols) = (code.prefix(255).lowercased()[...], "")
        while let symbol = rest.popFirst(), symbol != ";" {
            switch symbol {
            case "\\", "_", "*": rest = rest.dropFirst()
            case "\"": rest = rest.drop { $0 != "\"" }.dropFirst()
            case "[":
                if rest.prefix(while: { $0 != "]" }).allSatisfy("hms".contains) { symbols += "h" }
                rest = rest.drop { $0 != "]" }.dropFirst()
            default: symbols.append(symbol)
            }
        }
        // Beside digits, letters are a unit that lacks its quotes, as in `0 pts`.
        return symbols.first.map("0#".contains) == true ? symbols.filter { !$0.isLetter } : symbols
    }

    /// - Parameter epoch: the workbook's day 0, in days since 1970
    func cell(_ text: String, epoch: Int) -> Cell {
        if case .padded(let width) = self, text.utf8.count < min(width, 16),
            ClientNumber.opaque(text, as: UInt64.self) != nil
        {
            return .text(String(repeating: "0", count: width - text.utf8.count) + text)
        }
        guard self == .date || self == .duration, let days = ClientNumber.decimal(text, in: -2_900_000.0..<2_900_000.0)
        else {
            return .serial(text, epoch: epoch)
        }
        let milliseconds = Int64((days * 86_400_000).rounded())
        // From 1927 on, it is a date even if the format shows only its time.
        let hasDay = days >= 10_000
        if self == .duration, !hasDay { return .text(Self.durationText(milliseconds)) }
        let local = Timestamp(milliseconds: milliseconds + Int64(epoch) * 86_400_000)
        let shown = String(CivilTime(local).iso8601.dropLast())
        return hasDay ? .date(shown, local: local) : .error(shown)
    }

    private static func durationText(_ milliseconds: Int64) -> String {
        let (seconds, fraction) = abs(milliseconds).quotientAndRemainder(dividingBy: 1000)
        let fields = ["\(seconds / 3600)", zeroPadded(seconds / 60 % 60, 2), zeroPadded(seconds % 60, 2)]
        return "\(milliseconds < 0 ? "-" : "")\(fields.joined(separator: ":")).\(zeroPadded(fraction, 3))"
    }
}
