import Admission
import AsyncIO

/// A validated request on its way through a client.
///
/// It is `Sendable` because only the client's thread uses its variables.
final class Transfer: @unchecked Sendable {
    let request: OutgoingRequest
    /// The URL without its path.
    let server: WebAddress
    /// The path and the query.
    let target: String
    /// In libcurl's notation.
    let headerLines: [String]
    let buffer: ResponseBuffer
    private let start = ContinuousClock.now

    /// The allowed addresses that haven't failed. `attempt` uses the first.
    var addresses: [IPAddress] = []
    var connectDeadline: ContinuousClock.Instant?
    var attempt: Attempt?
    private var progress: (byteCount: Int64, seenAt: ContinuousClock.Instant)?

    init(_ request: OutgoingRequest, isStreamed: Bool) throws(OutgoingError) {
        // A query may be longer than a `WebAddress`.
        let url = request.url.utf8
        let authority = url.drop { $0 != UInt8(ascii: "/") }.dropFirst(2).prefix { !"/?".utf8.contains($0) }
        guard let server = WebAddress(String(decoding: url[..<authority.endIndex], as: UTF8.self)) else {
            throw .invalidURL
        }
        guard Self.isToken(request.method) else { throw .invalidHeader }
        headerLines = try request.headers.map { header throws(OutgoingError) in
            try Self.line(header.name, header.value)
        }
        self.request = request
        self.server = server
        target = Self.target(url[authority.endIndex...])
        buffer = ResponseBuffer(capacity: request.responseByteCountMax, isStreamed: isStreamed)
    }

    /// Returns when to check the timeouts again, or nil if one has expired.
    func checkTimeouts(at now: ContinuousClock.Instant) -> ContinuousClock.Instant? {
        var next = start + request.timeout
        if let timeout = request.headTimeout, attempt?.hasHead != true { next = min(next, start + timeout) }
        if let timeout = request.idleTimeout {
            let byteCount = attempt?.progress
            if byteCount != progress?.byteCount { progress = byteCount.map { ($0, now) } }
            // Sampling spares a callback for each read and write.
            next = min(next, now + timeout / 16, (progress?.seenAt ?? now) + timeout)
        }
        return next > now ? next : nil
    }

    private static func target(_ bytes: Substring.UTF8View) -> String {
        var target: [UInt8] = bytes.first == UInt8(ascii: "/") ? [] : [UInt8(ascii: "/")]
        for byte in bytes {
            if 0x21...0x7E ~= byte, byte != UInt8(ascii: "#") {
                target.append(byte)
            } else {
                target += "%\(byte < 16 ? "0" : "")\(String(byte, radix: 16, uppercase: true))".utf8
            }
        }
        return String(decoding: target, as: UTF8.self)
    }

    /// libcurl would send a line break as it is, and omit a header that has nothing after its colon.
    private static func line(_ name: String, _ value: String) throws(OutgoingError) -> String {
        func isAllowed(_ byte: UInt8) -> Bool { byte >= 0x20 ? byte != 0x7F : byte == 0x09 }
        guard isToken(name), value.utf8.allSatisfy(isAllowed) else { throw .invalidHeader }
        return value.utf8.contains { $0 > 0x20 } ? "\(name): \(value)" : "\(name);"
    }

    private static func isToken(_ text: String) -> Bool {
        func isAllowed(_ byte: UInt8) -> Bool {
            switch Unicode.Scalar(byte) {
            case "a"..."z", "A"..."Z", "0"..."9": true
            default: "-_.!#$%&'*+^`|~".utf8.contains(byte)
            }
        }
        return !text.isEmpty && text.utf8.allSatisfy(isAllowed)
    }
}
