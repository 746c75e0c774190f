import NIOCore
import RedisProtocol

typealias Bytes = [UInt8]
/// A command, or a list of keys or members.
typealias Words = [Bytes]

func words(_ texts: String...) -> Words { texts.map { Array($0.utf8) } }

extension Bytes {
    var text: String { String(decoding: self, as: UTF8.self) }
}

extension Reply {
    var bytes: Bytes? { if case .bulk(let bytes) = self { Array(buffer: bytes) } else { nil } }
    var text: String? { if case .simpleString(let text) = self { text } else { bytes?.text } }
    var number: Int64? { if case .integer(let number) = self { number } else { nil } }
    var elements: [Reply]? { if case .array(let elements) = self { elements } else { nil } }
    var errorText: String? { if case .error(let text) = self { text } else { nil } }

    /// Whether the server may accept the command later.
    var isTemporaryRefusal: Bool {
        guard let errorText else { return false }
        return ["RATELIMIT ", "BUSY ", "LOADING ", Self.outcomeUnknownPrefix].contains(where: errorText.hasPrefix)
    }

    /// Of a reply to SCAN and its kin.
    var scanned: (cursor: String, items: Words)? {
        guard let cursor = elements?.first?.text, let items = elements?.last?.elements else { return nil }
        return (cursor, items.compactMap(\.bytes))
    }

    /// The fields of a reply to INFO. An error has none.
    var info: [String: String] {
        var fields: [String: String] = [:]
        for line in (text ?? "").split(whereSeparator: \.isNewline) {
            let parts = line.split(separator: ":", maxSplits: 1)
            if parts.count == 2 { fields[String(parts[0])] = String(parts[1]) }
        }
        return fields
    }
}

extension ReplyParser {
    /// Accepts values as large as Redis does, so that they can be reported by name.
    static var forRedis: ReplyParser {
        var limits = Limits()
        (limits.bulkBytesMax, limits.elementCountMax) = (512 << 20, 1 << 26)
        return ReplyParser(limits: limits)
    }
}
