import Leaderboards

extension Cell {
    /// Nil if it isn't a number with this decimal mark.
    func number(_ mark: DecimalMark) -> Column.Value? {
        switch kind {
        case .date, .error: nil
        case .number, .serial: Column.Value(plain: text)
        case .text:
            ClientNumber.opaque(text, as: Int64.self).map { .integer($0) }
                ?? mark.plain(text).flatMap { Column.Value(plain: $0) }
        }
    }
}

extension DecimalMark {
    /// Turns `1.234,5` or `1'234.5` into `1234.5`. Nil unless the thousands are in groups of three.
    fileprivate func plain(_ text: String) -> String? {
        let (isBare, point) = text.scanned { bytes in
            let isBare = bytes.allSatisfy { $0.isDigit || $0 == UInt8(ascii: "-") || $0 == UInt8(ascii: ".") }
            return (isBare, bytes.lastIndex(of: UInt8(ascii: ".")))
        }
        if isBare {
            guard case .comma = self, let point else { return text }
            if text.utf8.count - point != 4 { return nil }
        }
        guard text.utf8.count <= 400 else { return nil }
        var rest = text.unicodeScalars.drop { $0.properties.isWhitespace }
        while rest.last?.properties.isWhitespace == true { rest = rest.dropLast() }
        let sign = rest.first == "-" || rest.first == "−" ? "-" : ""
        if !sign.isEmpty || rest.first == "+" { rest = rest.dropFirst() }
        let sides = rest.split(separator: self == .point ? "." : ",", maxSplits: 1, omittingEmptySubsequences: false)
        let groups = sides[0].split(
            omittingEmptySubsequences: false, whereSeparator: ".,'’ \u{A0}\u{202F}".unicodeScalars.contains)
        if groups.count > 1 {
            guard 1...3 ~= groups[0].count, groups[0].first != "0", groups.dropFirst().allSatisfy({ $0.count == 3 }),
                groups.joined().allSatisfy({ "0"..."9" ~= $0 })
            else { return nil }
        }
        let whole: String = groups.map { String($0) }.joined()
        return sides.count > 1 ? "\(sign)\(whole).\(String(sides[1]))" : sign + whole
    }
}

extension Column.Value {
    init?(plain text: String) {
        var text = text
        // JSON's reader keeps 9007199254740993.0 exact, and Swift's takes .5.
        let exact = try? text.withUTF8 { bytes in
            var scanner = JSONScanner(UnsafeRawBufferPointer(bytes))
            let number = try scanner.number()
            try scanner.finish()
            return number
        }
        if let exact {
            self.init(exact)
        } else if let value = ClientNumber.decimal(text, in: ClientNumber.scores),
            text.utf8.allSatisfy((value.isFinite ? "+-.0123456789eE" : "+-inftyINFTY").utf8.contains)
        {
            self = .decimal(value)
        } else {
            return nil
        }
    }
}

extension UInt8 {
    var isDigit: Bool { self &- UInt8(ascii: "0") < 10 }
}
