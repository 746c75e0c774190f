import Cryptography

/// Gives each player their own idempotency keys, so that a device can't use up or look up anybody else's.
package enum PlayerScope {
    /// The stored form of a key that came with a player's token. No client can send it, because it has a space.
    package static func key(_ key: some Sequence<UInt8>, of user: some Collection<UInt8>) -> [UInt8] {
        var scoped = [UInt8](repeating: separator, count: separatorIndex + 1)
        Array(user).withUnsafeBytes { user in scoped.withUnsafeMutableBytes { writePrefix(of: user, to: $0) } }
        scoped.append(contentsOf: key)
        return scoped
    }

    /// Writes what precedes the space: 12 bytes of the user's SHA-256, in Base64 with the URL alphabet.
    package static func writePrefix(of user: UnsafeRawBufferPointer, to key: UnsafeMutableRawBufferPointer) {
        let alphabet: StaticString = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_"
        SHA256.digest(of: user).withUnsafeBytes { digest in
            for group in 0..<4 {
                let bits = Int(digest.loadUnaligned(fromByteOffset: 3 * group, as: UInt32.self).bigEndian)
                for place in 0..<4 { key[4 * group + place] = alphabet.utf8Start[(bits &>> (26 - 6 * place)) & 63] }
            }
        }
    }

    package static func isScoped(_ key: some Collection<UInt8>) -> Bool {
        key.dropFirst(separatorIndex).first == separator
    }

    package static let separator: UInt8 = 0x20
    /// Where a stored key has its space.
    package static let separatorIndex = 16
    /// Replaces the space in the log, if the score is also remembered under the key as it was sent.
    package static let sharingSeparator = UInt8(ascii: "\t")

    /// Whether the game's own server signs this user's tokens, and so may look their scores up or resend them with its
    /// API key. Guests and logins have ids of the form `_NAME:SUBJECT`.
    package static func sharesWithServer(_ user: UnsafeRawBufferPointer) -> Bool {
        user.first != UInt8(ascii: "_") || !user.contains(UInt8(ascii: ":"))
    }
}

extension SubmissionBatch {
    /// Whether it came with a player's token. If so, all its scores are that player's.
    package var isFromPlayer: Bool { offlineSecondsMax != nil }

    /// The request key under which a shard remembers a submission.
    package func storedKey(of submission: Submission) -> [UInt8] {
        let key = text(submission.requestKey)
        return isFromPlayer && !key.isEmpty ? PlayerScope.key(key, of: text(submission.user)) : Array(key)
    }

    /// The name under which a shard remembers the progress of an upload.
    package func storedName(ofUpload name: String) -> String {
        guard isFromPlayer, let first = submissions.first else { return name }
        return String(decoding: PlayerScope.key(name.utf8, of: text(first.user)), as: UTF8.self)
    }
}
