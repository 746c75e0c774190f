import Formats
import NIOHTTP1

/// Why a request isn't valid HTTP, or is ambiguous.
package struct Malformation {
    /// The error with which the connection ends.
    var error: HTTPParserError
    package var detail: String

    init(_ error: HTTPParserError, _ detail: String? = nil) {
        self.error = error
        self.detail = detail ?? Self.explanation(of: error)
    }

    package var isInTarget: Bool { if case .invalidURL = error { true } else { false } }

    private static func explanation(of error: HTTPParserError) -> String {
        switch error {
        // Not corrected, since a proxy in between may have read another target (RFC 9112, 3.2).
        case .invalidURL:
            "A path has printable ASCII characters only. Others must be percent-encoded: é is %C3%A9, a space %20."
        case .headerOverflow: "There are too many header fields, or they are too long."
        case .invalidVersion: "The request line must end with its version, HTTP/1.0 or HTTP/1.1."
        case .invalidMethod: "There is no such method."
        case .invalidContentLength, .unexpectedContentLength:
            "A body needs either one Content-Length in digits or Transfer-Encoding: chunked, never both."
        case .invalidChunkSize: "A chunk of the body doesn't have the announced size."
        case .invalidEOFState, .closedConnection: "The request ended too early."
        default:
            "Lines must end with CR LF, header fields have the form Name: value, and a body has either one "
                + "Content-Length or chunks."
        }
    }
}

extension RequestGuard {
    /// The reason why a head is invalid or ambiguous; nil if it is neither.
    static func fault(in head: HTTPRequestHead) -> Malformation? {
        guard head.version == .http1_1 || head.version == .http1_0 else { return Malformation(.invalidVersion) }
        guard head.uri.utf8.first == UInt8(ascii: "/"), head.uri.utf8.allSatisfy(isTargetByte) else {
            return Malformation(.invalidURL)
        }
        var hostCount = 0
        var framingCount = 0
        for (name, value) in head.headers {
            switch name.utf8.count {
            case 4 where name.lowercased() == "host":
                hostCount += 1
                guard trimmed(value).allSatisfy(isHostByte) else {
                    return Malformation(
                        .invalidHeaderToken, "Host must be a name or an address, with or without a port.")
                }
            case 14 where name.lowercased() == "content-length":
                framingCount += 1
                let digits = trimmed(value)
                guard (1...18).contains(digits.count), digits.allSatisfy({ (0x30...0x39).contains($0) }) else {
                    return Malformation(.invalidContentLength)
                }
            case 17 where name.lowercased() == "transfer-encoding":
                framingCount += 1
                guard value.lowercased() == "chunked", head.version == .http1_1 else {
                    return Malformation(.invalidHeaderToken, "Transfer-Encoding must be chunked, and needs HTTP/1.1.")
                }
            default: break
            }
        }
        guard framingCount <= 1 else { return Malformation(.unexpectedContentLength) }
        guard hostCount <= 1, hostCount == 1 || head.version == .http1_0 else {
            return Malformation(.invalidHeaderToken, "A request must have exactly one Host.")
        }
        return nil
    }

    /// Without trailing white space, which the standard allows and the parser leaves.
    private static func trimmed(_ value: String) -> Substring.UTF8View {
        var bytes = value[...].utf8
        while let last = bytes.last, last == UInt8(ascii: " ") || last == UInt8(ascii: "\t") { bytes.removeLast() }
        return bytes
    }

    static func isTargetByte(_ byte: UInt8) -> Bool {
        (0x21...0x7E).contains(byte) && byte != UInt8(ascii: "#")
    }
}
