import Cryptography
import StoragePorts

/// Encrypts objects with AES-256-GCM, in chunks that can be read separately.
///
///     chunk: "LRLENC" 00 01 | key fingerprint (8) | salt (16) | ciphertext | tag (16)
///
/// An object's key is derived from the secret and its random salt. The nonce is the chunk's index, and the tag covers the
/// object's name. Invariant: only the last chunk holds less than 256 KiB, possibly nothing, so truncation is detected.
struct ObjectCipher: Sendable {
    static let magic: [UInt8] = Array("LRLENC".utf8) + [0, 1]
    static let saltByteCount = 16
    static let chunkByteCount = 256 << 10
    private static let headerByteCount = 32
    private static let overhead = headerByteCount + SealingKey.tagByteCount
    static let storedChunkByteCount = chunkByteCount + overhead

    private let master: [UInt8]
    /// The magic and the fingerprint.
    private let signature: [UInt8]

    init(secret: String) throws(ObjectStoreError) {
        guard secret.utf8.count >= 32 else {
            throw .refused("backup-key needs at least 32 characters; generate one with `openssl rand -hex 32`")
        }
        let master = HMAC.code(of: secret.utf8, key: "laurel objects".utf8).bytes
        self.master = master
        signature = Self.magic + Array(HMAC.code(of: "fingerprint".utf8, key: master).bytes.prefix(8))
    }

    static func plainByteCount(stored: Int) -> Int { max(0, stored - (stored / storedChunkByteCount + 1) * overhead) }

    /// Unless `isLast`, `bytes` must be whole chunks.
    func seal(_ bytes: [UInt8], name: String, salt: [UInt8], firstChunk: Int, isLast: Bool) -> [UInt8] {
        let key = objectKey(salt: salt)
        let count = bytes.count / Self.chunkByteCount + (isLast ? 1 : 0)
        var sealed: [UInt8] = []
        sealed.reserveCapacity(bytes.count + count * Self.overhead)
        for index in 0..<count {
            let chunk = Array(bytes[(index * Self.chunkByteCount)...].prefix(Self.chunkByteCount))
            sealed += signature + salt
            sealed += key.seal(chunk, nonce: Self.nonce(firstChunk + index), label: Array(name.utf8))
        }
        return sealed
    }

    /// - Parameter isLast: whether the stored object ends with `sealed`
    func open(_ sealed: [UInt8], name: String, firstChunk: Int, isLast: Bool) throws(ObjectStoreError) -> [UInt8] {
        let damage = ObjectStoreError.damaged("the encrypted object \(name) was changed, renamed or truncated")
        if firstChunk == 0, !sealed.isEmpty, !sealed.starts(with: Self.magic) {
            throw .refused("\(name) isn't encrypted, but backup-key is set; unset it, or use another location")
        }
        guard sealed.count >= Self.overhead else { throw damage }
        if firstChunk == 0, !sealed.starts(with: signature) {
            throw .refused("backup-key is wrong: \(name) was encrypted with another key")
        }
        if isLast, sealed.count.isMultiple(of: Self.storedChunkByteCount) { throw damage }
        let salt = Array(sealed[signature.count..<Self.headerByteCount])
        let key = objectKey(salt: salt)
        var bytes: [UInt8] = []
        bytes.reserveCapacity(sealed.count)
        for (index, start) in stride(from: 0, to: sealed.count, by: Self.storedChunkByteCount).enumerated() {
            let chunk = sealed[start...].prefix(Self.storedChunkByteCount)
            let nonce = Self.nonce(firstChunk + index)
            guard chunk.starts(with: signature + salt),
                let plain = key.open(chunk.dropFirst(Self.headerByteCount), nonce: nonce, label: Array(name.utf8))
            else { throw damage }
            bytes += plain
        }
        return bytes
    }

    private func objectKey(salt: [UInt8]) -> SealingKey { SealingKey(HMAC.code(of: salt, key: master).bytes)! }

    private static func nonce(_ index: Int) -> [UInt8] {
        (0..<SealingKey.nonceByteCount).map { UInt8(truncatingIfNeeded: index >> (8 * $0)) }
    }
}
