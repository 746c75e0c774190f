package import Leaderboards

/// What a leaderboard has under some ids.
package struct PlayerPresence: Hashable, FieldCoded {
    /// Nil unless it has a definition.
    package var createdAt: Timestamp?
    /// The ids with an all-time entry, hidden or not, or with a struck score.
    package var scored: [[UInt8]] = []
    /// The ids that a moderator has banned from this leaderboard.
    package var banned: [[UInt8]] = []
    /// False if it certainly has nothing under any of the ids.
    package var mayHaveData = false

    package init() {}

    package static let layout = Layout(Self.init).then(
        .optionalTime(\.createdAt), .list(\.scored, of: .bytes(\.self), atMost: 1 << 20),
        .list(\.banned, of: .bytes(\.self), atMost: 1 << 20), .flag(\.mayHaveData))
}

extension UnsafeRawBufferPointer {
    /// Whether a user id has the form `_ISSUER:SUBJECT`. Its issuer may have been removed from the settings.
    @inlinable package var mayBeLogin: Bool {
        count > 0 && self[0] == UInt8(ascii: "_") && !isGuest && contains(UInt8(ascii: ":"))
    }

    /// Every score of a guest asks, so it compares `_gue` and `est:` as words.
    @inlinable package var isGuest: Bool {
        count >= 7 && loadUnaligned(as: UInt32.self).bigEndian == 0x5F67_7565
            && loadUnaligned(fromByteOffset: 3, as: UInt32.self).bigEndian == 0x6573_743A
    }
}

extension [UInt8] {
    package var mayBeLogin: Bool { withUnsafeBytes { $0.mayBeLogin } }
}
