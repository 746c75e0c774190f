package import Leaderboards

/// A note of a project's *player directory*: an empty, hidden leaderboard whose notes describe players
/// (`docs/internals/players.md`).
package struct DirectoryNote: Hashable, Sendable {
    /// No key may be a prefix of another. Those of profiles begin with 0x80 to 0x8F.
    package var key: [UInt8]
    /// Nil removes the note.
    package var value: [UInt8]?

    package init(_ key: [UInt8], _ value: [UInt8]?) { (self.key, self.value) = (key, value) }
}

extension LeaderboardKey {
    private static let directoryID = LeaderboardKey(project: "", id: "\u{2}players").hidden(.directory, 0).id

    package init(directoryOf project: String) { self.init(project: project, id: Self.directoryID) }

    var isDirectory: Bool { id.utf8.elementsEqual(Self.directoryID.utf8) }
}
