import Leaderboards
import ShardModel

/// An erased member whose rows stay in sealed seasons.
struct ErasedMember {
    /// Since when open reviews had hidden them, in real time. From log revision 3 on, their pseudonym has the reviews.
    var hiddenSince: Milestone?
    /// Of their `Pseudonym`. Stored only if it isn't 0, or if more follows.
    var generation = 0
    /// Only in a level, which has another seed and so can't derive it.
    var pseudonymInWhole: [UInt8]?
    /// Only in a level, from log revision 4 on: when the whole's latest snapshot before the erasure closed. A level's
    /// snapshot also stands for later ones, in which they have no place.
    var lastSnapshot: Timestamp?
    /// Not stored.
    var cachedPseudonym: [UInt8]?
}

extension ErasedMember: ByteCoded {
    func write(to writer: inout ByteWriter) {
        writer.writeOptional(value: hiddenSince)
        if generation > 0 || pseudonymInWhole != nil { writer.writeCount(generation) }
        guard let pseudonymInWhole else { return }
        writer.writeRun(pseudonymInWhole)
        if let lastSnapshot { writer.write(lastSnapshot.milliseconds) }
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        hiddenSince = try reader.readOptionalValue()
        if !reader.isAtEnd { generation = try reader.readCount(atMost: Pseudonym.generationMax) }
        if !reader.isAtEnd { pseudonymInWhole = try reader.readArray() }
        if !reader.isAtEnd { lastSnapshot = try reader.readTime() }
    }
}

extension Note {
    static func erasedMember(named placeholder: [UInt8]) -> NoteKey<ErasedMember> { NoteKey("H", placeholder) }

    /// An empty note for partial restores: the player was banned or removed before their erasure, and has no place.
    static func forfeit(of pseudonym: Pseudonym) -> [UInt8] { NoteKey<Never>("Z", pseudonym.name).bytes }

    static let forfeits = NoteKey<Never>("Z").bytes

    /// The end of the window's latest season that had a result and isn't kept any longer.
    static func lastDropped(of window: String) -> NoteKey<Milestone> { NoteKey("G", Array(window.utf8)) }
}

extension SeasonNote {
    /// Missing if the leaderboard had never had a review when the season closed.
    var closing: NoteKey<Milestone> { NoteKey(in: prefix, "G") }
}
