package import Leaderboards

// A *hidden* key has a sorted set or a value like any other, but no client can name it, and it is neither listed nor counted.
// It lies beside a visible key, in whichever shard that is. Its id:
//
//   the visible key's id, a letter for the purpose, 16 hexadecimal digits, the id of value stores
extension LeaderboardKey {
    /// Stored, so never reuse a letter.
    package enum Purpose: Character, Sendable {
        /// The content that replaces the visible key when it is complete.
        case staged = "s"
        /// The former content of the visible key, on its way to another shard.
        case leaving = "l"
        /// The commands of a crossing.
        case intent = "i"
        /// The footprint of a crossing's change to the visible key.
        case footprint = "t"
        /// A crossing's hold on the visible key, logged so that it outlasts the shard's owner.
        case lock = "k"
        /// Like `staged`, but from a backup, so its writes aren't billed.
        case restored = "b"
        /// The project's player directory, which has a definition.
        case directory = "r"
    }

    private static let endingByteCount = 17 + valueStoreID.utf8.count

    package func hidden(_ purpose: Purpose, _ number: UInt64) -> LeaderboardKey {
        let digits = zeroPadded(number, 16, radix: 16)
        return LeaderboardKey(project: project, id: "\(visible.id)\(purpose.rawValue)\(digits)\(Self.valueStoreID)")
    }

    package var isHidden: Bool { Self.isHidden(id) }

    package static func isHidden(_ id: String) -> Bool {
        id.utf8.last == 0x80 && id.utf8.count >= endingByteCount
            && id.utf8.reversed().starts(with: valueStoreID.utf8.reversed())
    }

    /// The key beside which it lies, or itself.
    package var visible: LeaderboardKey {
        guard isHidden else { return self }
        return LeaderboardKey(
            project: project, id: String(decoding: id.utf8.dropLast(Self.endingByteCount), as: UTF8.self))
    }

    /// Nil for a visible key.
    package var purpose: Purpose? {
        guard isHidden, let letter = id.utf8.suffix(Self.endingByteCount).first else { return nil }
        return Purpose(rawValue: Character(Unicode.Scalar(letter)))
    }
}

extension LeaderboardKey {
    /// Where the same scores are ranked by other rules, in the same shard. It has the form of a part's key, so nobody
    /// reaches it by accident, and nobody is told of it.
    package var draft: LeaderboardKey { LeaderboardKey(project: project, id: id + Self.draftEnding) }
    package static let draftEnding = "\u{1}\u{1}draft"
}

extension LeaderboardKey {
    /// The id of a project's value store. No key of Redis has it: these two bytes would be a character
    /// (`KeyName.swift`).
    package static let valueStoreID = "\u{10FEC2}\u{10FE80}"

    /// The leaderboard that has this key's value.
    package var valueStore: LeaderboardKey { LeaderboardKey(project: project, id: Self.valueStoreID) }
}
