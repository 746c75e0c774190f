/// The hash of a key for tables in memory. Never stored or shown.
///
/// Folds products of two words, as foldhash does. Both factors contain a secret that differs in each process, so
/// clients can't prepare collisions.
package enum KeyHash {
    private static let secrets = (secret(0), secret(1), secret(2))

    private static func secret(_ index: Int) -> UInt64 { UInt64(truncatingIfNeeded: index.hashValue) }

    package static func of(_ id: UnsafeRawBufferPointer, project: String) -> UInt64 {
        var project = project
        return mix(id, into: project.withUTF8 { of(UnsafeRawBufferPointer($0)) })
    }

    package static func of(_ bytes: UnsafeRawBufferPointer) -> UInt64 { mix(bytes, into: secrets.0) }

    @inline(__always)
    private static func mix(_ bytes: UnsafeRawBufferPointer, into seed: UInt64) -> UInt64 {
        func word(at offset: Int) -> UInt64 { bytes.loadUnaligned(fromByteOffset: offset, as: UInt64.self) }
        let (secrets, last) = (secrets, bytes.count - 8)
        var state = seed
        if last < 0 {
            state = fold(bytes.reduce(0) { $0 << 8 | UInt64($1) } ^ secrets.1, state)
        } else {
            for offset in stride(from: 0, to: bytes.count, by: 16) {
                state = fold(word(at: min(offset, last)) ^ secrets.1, word(at: min(offset + 8, last)) ^ state)
            }
        }
        return fold(state, secrets.2 ^ UInt64(bytes.count))
    }

    @inline(__always)
    private static func fold(_ left: UInt64, _ right: UInt64) -> UInt64 {
        let (high, low) = left.multipliedFullWidth(by: right)
        return high ^ low
    }
}
