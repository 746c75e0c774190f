internal import Cryptography
internal import Synchronization

/// Makes texts that stand for a secret until a certain time, such as cookies and tickets.
///
/// The secret lies in them, encrypted, so nobody has to remember them, and every node that has the same key can open them.
package final class TokenSeal: Sendable {
    private let keys: [SealingKey]
    private let random: @Sendable (Int) -> [UInt8]
    /// The nonces of single-use texts that were used, with the time at which each expires.
    private let used = Mutex((ends: [String: Int64](), sweptAt: Int64(0)))

    /// - Parameters:
    ///   - secrets: 32 bytes each, the same on all nodes. The first one seals
    ///   - random: returns that many bytes from a secure generator
    package init(secrets: [[UInt8]], random: @escaping @Sendable (Int) -> [UInt8]) {
        keys = secrets.map { SealingKey($0)! }
        self.random = random
    }

    /// - Parameters:
    ///   - purpose: text of another purpose isn't opened
    ///   - end: milliseconds since 1970
    package func seal(_ token: String, for purpose: String, until end: Int64) -> String {
        let nonce = random(SealingKey.nonceByteCount)
        return base64URL(nonce + keys[0].seal(Array("\(end) \(token)".utf8), nonce: nonce, label: Array(purpose.utf8)))
    }

    /// Nil if the text is too old, or not one of ours.
    package func token(in text: String, for purpose: String, at now: Int64) -> String? {
        open(text, purpose, at: now)?.token
    }

    /// The same for a text that is good once on this node.
    package func tokenOnce(in text: String, for purpose: String, at now: Int64) -> String? {
        guard let (token, end) = open(text, purpose, at: now) else { return nil }
        return used.withLock { used in
            if abs(now - used.sweptAt) >= 10_000 { used = (used.ends.filter { $0.value > now }, now) }
            let nonce = String(text.prefix(SealingKey.nonceByteCount * 4 / 3))
            return used.ends.updateValue(end, forKey: nonce) == nil ? token : nil
        }
    }

    private func open(_ text: String, _ purpose: String, at now: Int64) -> (token: String, end: Int64)? {
        guard text.utf8.count < Self.byteCountMax, let bytes = bytes(ofBase64URL: text),
            bytes.count > SealingKey.nonceByteCount
        else { return nil }
        let nonce = Array(bytes.prefix(SealingKey.nonceByteCount))
        let contents = keys.compactMap { $0.open(bytes[nonce.count...], nonce: nonce, label: Array(purpose.utf8)) }
        guard let opened = contents.first else { return nil }
        let parts = String(decoding: opened, as: UTF8.self).split(separator: " ", maxSplits: 1)
        guard parts.count == 2, let end = Int64(parts[0]), now < end else { return nil }
        return (String(parts[1]), end)
    }

    /// Players' tokens can be long.
    private static let byteCountMax = 8000
}
