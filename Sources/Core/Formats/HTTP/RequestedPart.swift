import Leaderboards

/// The part of a document that `Range` asks for (RFC 9110, 14.2). Safari plays a film only if it gets it in parts.
package enum RequestedPart: Hashable, Sendable {
    /// Also for several parts at once and other units than bytes, which a server may leave aside.
    case all
    case bytes(Range<Int>)
    /// The document ends before.
    case nothing

    package init(_ header: String?, of count: Int) {
        let words = header?.filter { $0 != " " }.split(separator: "=", maxSplits: 1) ?? []
        let ends = words.last?.split(separator: "-", maxSplits: 1, omittingEmptySubsequences: false) ?? []
        guard words.count == 2, words[0].lowercased() == "bytes", ends.count == 2,
            let first = Self.number(ends[0]), let last = Self.number(ends[1]), first != nil || last != nil
        else {
            self = .all
            return
        }
        guard let first else {
            self = last == 0 || count == 0 ? .nothing : .bytes(max(0, count - last!)..<count)
            return
        }
        if let last, last < first {
            self = .all
        } else if first >= count {
            self = .nothing
        } else {
            self = .bytes(first..<(min(last ?? count, count - 1) + 1))
        }
    }

    /// Nil if it isn't a number, and a number if there is one.
    private static func number(_ text: Substring) -> Int?? {
        if text.isEmpty { return .some(nil) }
        return text.utf8.allSatisfy { $0 &- UInt8(ascii: "0") <= 9 }
            ? .some(ClientNumber.integer(text, in: ClientNumber.safeCounts) ?? ClientNumber.safeCounts.upperBound) : nil
    }
}
