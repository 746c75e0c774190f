package import ShardModel

/// How much of a node's changes another node has seen. `process` is a random number.
package struct HoldingsCursor: Hashable, FieldCoded {
    var process: UInt64 = 0
    var version: UInt64 = 0

    package static let start = HoldingsCursor()

    package static let layout = Layout(Self.init, .fixed(\.process), .varint(\.version))
}

/// What has changed in the holdings of a node's own shards:
///
///   cursor
///   varint  how many shards, then for each: varint number, u8 1 if all its projects follow,
///     varint  how many projects, then for each: run ID, varint leaderboards, entries and stored bytes
package struct HoldingsChanges: ByteCoded, Hashable {
    struct Part: Hashable {
        var shard: Int
        var isComplete: Bool
        var projects: [String: Holdings] = [:]
    }

    package var cursor: HoldingsCursor
    var parts: [Part] = []

    package func write(to writer: inout ByteWriter) {
        cursor.write(to: &writer)
        writer.writeCount(parts.count)
        for part in parts {
            writer.writeCount(part.shard)
            writer.write(flag: part.isComplete)
            writer.writeCount(part.projects.count)
            for (project, holdings) in part.projects {
                writer.writeRun(project)
                for count in [holdings.leaderboards, holdings.entries, holdings.storedBytes] {
                    writer.writeCount(count)
                }
            }
        }
    }
}

extension HoldingsChanges {
    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init(cursor: try HoldingsCursor(from: &reader))
        for _ in 0..<(try reader.readCount()) {
            var part = try Part(shard: reader.readCount(), isComplete: reader.readFlag())
            for _ in 0..<(try reader.readCount()) {
                let project = try reader.readString()
                part.projects[project] = try Holdings(
                    leaderboards: reader.readCount(), entries: reader.readCount(), storedBytes: reader.readCount())
            }
            parts.append(part)
        }
    }
}
