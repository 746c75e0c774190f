import Formats
import Glibc

/// Consecutive equal elements of a response's `results`. They are scanned, because building a `JSONValue` costs more than the score does.
struct BatchResult {
    private(set) var count = 1
    /// In any of its rankings.
    private(set) var isAccepted = false
    private(set) var isPending = false
    private(set) var isReplay = false
    private(set) var isTransient = false
    private(set) var code: String?
    private(set) var reason: String?
    /// The outcome in a window whose season is closed.
    private(set) var lateWindow: JSONValue?

    static func all(in response: UnsafeRawBufferPointer) throws -> [BatchResult] {
        var (scanner, isFirstName, isFirst) = (JSONScanner(response), true, true)
        try scanner.beginObject()
        while let name = try scanner.nextName(&isFirstName), !name.equals("results") { try scanner.skipValue() }
        try scanner.beginArray()
        var results: [BatchResult] = []
        var last = 0..<0
        while try scanner.nextElement(&isFirst) {
            let (bytes, start) = (response.baseAddress!, scanner.offset)
            if !last.isEmpty, last.count <= response.count - start,
                memcmp(bytes + last.lowerBound, bytes + start, last.count) == 0
            {
                results[results.count - 1].count += 1
                scanner.offset += last.count
            } else {
                results.append(BatchResult())
                try results[results.count - 1].read(&scanner)
                last = start..<scanner.offset
            }
        }
        return results
    }

    /// Reads the result, or one of its windows or levels.
    private mutating func read(_ scanner: inout JSONScanner) throws {
        let start = scanner.offset
        var (isFirst, isLate) = (true, false)
        try scanner.beginObject()
        while let name = try scanner.nextName(&isFirst) {
            switch name {
            case _ where name.equals("accepted"): if try scanner.isTrue() { isAccepted = true }
            case _ where name.equals("replayed"): isReplay = try scanner.isTrue()
            case _ where name.equals("pending"): isPending = try scanner.isTrue()
            case _ where name.equals("late"): isLate = try scanner.isTrue()
            case _ where name.equals("code"): code = try scanner.string().string
            case _ where name.equals("status"):
                if case .integer(let status) = try scanner.number() { isTransient = status >= 500 }
            case _ where name.equals("detail"): reason = Self.withoutIndex(try scanner.string().string)
            case _ where name.equals("windows") || name.equals("levels"):
                var isFirstWindow = true
                try scanner.beginArray()
                while try scanner.nextElement(&isFirstWindow) { try read(&scanner) }
            default: try scanner.skipValue()
            }
        }
        if isLate {
            lateWindow = try JSONValue(UnsafeRawBufferPointer(rebasing: scanner.bytes[start..<scanner.offset]))
        }
    }

    /// `updates[7].user: …` means nothing to someone who sent a file.
    private static func withoutIndex(_ detail: String) -> String {
        detail.hasPrefix("updates[") ? String(detail.drop { $0 != "]" }.drop { "].: ".contains($0) }) : detail
    }
}

extension JSONScanner {
    fileprivate mutating func isTrue() throws -> Bool {
        let value = try valueRange()
        return bytes[value.lowerBound] == UInt8(ascii: "t")
    }
}
