import ShardModel

/// A request key as the archive stores it.
///
/// The elements of a batch have the keys `<key>/0`, `<key>/1` and so on. Each 32 of them form a *group* with one
/// digest, so that they share an index entry. Any other key is a group of its own.
struct RequestDigest {
    static let groupSize = 32
    static let hashBitCount = 36
    /// The hashes of a group and its elements differ only in these low bits, so one probe finds them all.
    static let elementBitCount = 6

    let group: ChainHash
    let element: UInt8
    /// Whether the key is only a player's, not their project's.
    var isScoped = false

    /// One of two bits, for the sets of scopes that pages and runs have.
    var scopeBit: UInt8 { isScoped ? 2 : 1 }

    /// Indexes several elements that were stored together.
    var groupHash: UInt64 { group.low >> (64 - Self.hashBitCount) }
    /// Indexes an element that was stored alone. Otherwise a new key `ann/2` would cost a read of the page of `ann/1`.
    var ownHash: UInt64 { groupHash ^ (UInt64(element) + 1) }

    func matches(_ hash: UInt64) -> Bool { hash == groupHash || hash == ownHash }
}

/// The digests under which the receipt of a key may be.
///
/// A player's key that the project shares has one receipt, under `sent` and with the player's tag.
struct KeyDigests {
    /// Of the key as the client sent it.
    let sent: RequestDigest
    /// Nil unless the key has a player's scope.
    var scoped: RequestDigest?
    /// Identifies that player. 0 without one.
    var player: UInt64 = 0
}

/// Computes scopes and digests. It keeps the last ones, because a submission needs them several times.
struct RequestDigester: ~Copyable {
    private var stem = ScratchBytes()
    private var groupNumber = UInt64.max
    private var group = ChainHash.zero
    private var user = ScratchBytes()
    private var scoped = ScratchBytes()

    /// The same as `PlayerScope.key`. Valid until the next call.
    mutating func scope(_ key: UnsafeRawBufferPointer, of user: UnsafeRawBufferPointer) -> UnsafeMutableRawBufferPointer
    {
        let start = PlayerScope.separatorIndex + 1
        let scoped = scoped.resize(to: start + key.count)
        if self.user.replace(with: user) || user.isEmpty { PlayerScope.writePrefix(of: user, to: scoped) }
        scoped[start - 1] = PlayerScope.separator
        UnsafeMutableRawBufferPointer(rebasing: scoped[start...]).copyMemory(from: key)
        return scoped
    }

    /// - Parameter separator: what follows a player's scope
    mutating func digests(of key: UnsafeRawBufferPointer, separator: UInt8 = PlayerScope.separator) -> KeyDigests {
        let start = PlayerScope.separatorIndex + 1
        guard key.count >= start, key[start - 1] == separator else { return KeyDigests(sent: digest(of: key)) }
        let sent = digest(of: UnsafeRawBufferPointer(rebasing: key[start...]))
        let scope = Self.hash(ofScope: key)
        let group = ChainHash(low: sent.group.low ^ scope.low, high: sent.group.high ^ scope.high)
        return KeyDigests(
            sent: sent, scoped: RequestDigest(group: group, element: sent.element, isScoped: true),
            player: max(scope.high, 1))
    }

    /// The same as `KeyDigests.player`, for a key that begins with a player's scope.
    static func player(of key: UnsafeRawBufferPointer) -> UInt64 { max(hash(ofScope: key).high, 1) }

    /// The scope is a digest already, so its bits only need to be spread.
    private static func hash(ofScope key: UnsafeRawBufferPointer) -> ContentHash {
        ContentHasher.hash(of: UnsafeRawBufferPointer(rebasing: key[..<PlayerScope.separatorIndex]))
    }

    mutating func digest(of key: UnsafeRawBufferPointer) -> RequestDigest {
        let suffix = Self.suffix(of: key)
        let stem = UnsafeRawBufferPointer(rebasing: key[..<(suffix?.start ?? key.count)])
        let number = suffix.map { UInt64(1 + $0.index / RequestDigest.groupSize) } ?? 0
        if self.stem.replace(with: stem) || number != groupNumber {
            groupNumber = number
            group = ChainHash(low: number, high: 0).extended(by: stem)
        }
        return RequestDigest(group: group, element: UInt8((suffix?.index ?? 0) % RequestDigest.groupSize))
    }

    /// Finds a final `/0` to `/999`, without leading zeros.
    private static func suffix(of key: UnsafeRawBufferPointer) -> (start: Int, index: Int)? {
        var (start, index, weight) = (key.count &- 1, 0, 1)
        while start > 0, weight < 1000, case let digit = key[start] &- UInt8(ascii: "0"), digit < 10 {
            (start, index, weight) = (start &- 1, index &+ Int(digit) &* weight, weight &* 10)
        }
        guard start > 0, key[start] == UInt8(ascii: "/"), weight == 10 || index &* 10 >= weight else { return nil }
        return (start, index)
    }
}
