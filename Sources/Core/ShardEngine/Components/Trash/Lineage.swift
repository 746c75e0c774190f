import Leaderboards
import ShardModel

/// The copies that clears have made of one leaderboard. Each clear or undo hands it to the copy that is served next.
struct Lineage {
    /// A clear or an undo, with the copy that it replaced.
    struct Step: FieldCoded {
        let isUndo: Bool
        let incarnation: UInt64
        /// In the shard of that time.
        let number: UInt32
        /// Nil if the copy wasn't kept.
        let removed: DeletedLeaderboard?
        let request: IDHash?

        static let layout = Layout(
            Self.init, .flag(\.isUndo), .fixed(\.incarnation), .fixed(\.number), .optional(\.removed),
            .optional(\.request))
    }

    /// Bounds the steps that are kept for retries.
    static let stepCountMax = 100

    /// Of the first copy.
    let createdAt: Timestamp
    /// The latest last.
    var steps: [Step]
    /// Of the test clock at the latest step. Stored only if it isn't 0, from log revision 4 on.
    var clockOffsetMilliseconds: Int64 = 0
}

extension Lineage: ByteCoded {
    func write(to writer: inout ByteWriter) {
        writer.write(createdAt.milliseconds)
        steps.write(to: &writer)
        if clockOffsetMilliseconds != 0 { writer.write(clockOffsetMilliseconds) }
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        createdAt = try reader.readTime()
        steps = try [Step](from: &reader)
        if !reader.isAtEnd { clockOffsetMilliseconds = try reader.read() }
    }
}

extension Note {
    static let lineageKey: [UInt8] = [0xB0]
}

extension Leaderboard {
    /// Nil if it was never cleared.
    var lineage: Lineage? { hasNotes ? members.notes.decoded(Note.lineageKey) : nil }
}
