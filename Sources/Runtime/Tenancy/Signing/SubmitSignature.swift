internal import Cryptography
internal import Leaderboards

/// `Laurel-Signature: t=1764000000,n=4f0c91,v1=<64 hexadecimal digits>` proves that the sender knows the project's
/// secret and that the submit is recent and new.
///
/// `v1` is HMAC-SHA256 of `<t>.<n>.<body>` under the secret. `t` are seconds since 1970, `n` is 8 to 64 characters of
/// `A–Z a–z 0–9 _ -` that the client hasn't used with this `t` before.
struct SubmitSignature {
    /// The maximal difference between `t` and the clock, in both directions.
    static let windowMilliseconds: Int64 = 300_000
    static let nonceByteCounts = 8...64

    /// A hash of time and nonce, which identifies a used signature.
    struct Mark: Hashable, Sendable {
        fileprivate let high: UInt64
        fileprivate let low: UInt64

        /// Begins with a byte that request keys from clients can't contain.
        var requestKey: String { "\u{1}" + String(high, radix: 36) + "." + String(low, radix: 36) }
    }

    let seconds: Int64
    private let time: Substring
    private let nonce: Substring
    private let code: [UInt8]

    /// Nil unless the header has the format of a signature.
    init?(_ header: String) {
        var time: Substring?
        var nonce: Substring?
        var code: [UInt8]?
        for part in header.split(separator: ",", omittingEmptySubsequences: false) {
            let part = part.drop { $0 == " " }
            if part.hasPrefix("t="), time == nil {
                time = part.dropFirst(2)
            } else if part.hasPrefix("n="), nonce == nil {
                nonce = part.dropFirst(2)
            } else if part.hasPrefix("v1="), code == nil {
                code = Array(hexadecimal: part.dropFirst(3).lowercased().utf8)
            } else {
                return nil
            }
        }
        guard let time, let nonce, let code, code.count == SHA256.byteCount, (1...12).contains(time.utf8.count),
            time.utf8.allSatisfy({ UInt8(ascii: "0")...UInt8(ascii: "9") ~= $0 }), let seconds = Int64(time),
            Self.nonceByteCounts.contains(nonce.utf8.count), nonce.utf8.allSatisfy(\.isNameByte)
        else { return nil }
        self.seconds = seconds
        self.time = time
        self.nonce = nonce
        self.code = code
    }

    func signs(_ body: UnsafeRawBufferPointer, with secret: String) -> Bool {
        var expected = HMAC(key: secret.utf8)
        expected.update("\(time).\(nonce).".utf8)
        expected.update(body)
        return expected.code.verifies(code)
    }

    func isCurrent(at now: Timestamp) -> Bool {
        abs(now.milliseconds - seconds * 1000) <= Self.windowMilliseconds
    }

    var mark: Mark {
        let digest = SHA256.digest(of: "\(time).\(nonce)".utf8).bytes
        func word(_ bytes: ArraySlice<UInt8>) -> UInt64 { bytes.reduce(0) { $0 << 8 | UInt64($1) } }
        return Mark(high: word(digest[0..<8]), low: word(digest[8..<16]))
    }
}
