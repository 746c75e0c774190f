package import Leaderboards
package import ShardEngine
package import ShardModel

/// Asks the shard's owner for a page of an export.
package struct ExportQuestion: LeaderboardQuestion, Hashable, FieldCoded {
    /// Empty if the export has expired.
    package typealias Answer = PeerList<ExportPage>
    package static let operation: PeerOperation = "export-page"

    package var key: LeaderboardKey
    package var board: BoardSelector
    package var request: ExportRequest

    package init(_ key: LeaderboardKey, _ board: BoardSelector, _ request: ExportRequest) {
        (self.key, self.board, self.request) = (key, board, request)
    }

    /// The first page copies the order of the whole ranking.
    package var cost: Int { request.offset == 0 ? 1000 : 1 + request.limit / 32 }

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> Answer {
        PeerList(try shard.exports.page(key, board, of: request, now: now).map { [$0] } ?? [])
    }

    package static let layout = Layout(Self.init, .value(\.key), .value(\.board), .value(\.request))
}

extension ExportRequest: FieldCoded {
    package static let layout = Layout(
        Self.init, .text(\.identity.name), .flag(\.identity.isReversed), .count(\.offset), .count(\.limit))
}

// The page, varint dimensions, and for each a run with its name and a run for each entry.
extension ExportPage: PeerMessage {
    package func write(to writer: inout ByteWriter) {
        page.write(to: &writer)
        writer.writeCount(dimensions.count)
        for (name, values) in zip(dimensions, values) {
            for text in [name] + values { writer.writeRun(text) }
        }
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init(try Page(from: &reader))
        for index in 0..<(try reader.readCount(atMost: LeaderboardDefinition.dimensionCountMax)) {
            dimensions.append(try reader.readString())
            values.append([])
            for _ in page.entries { values[index].append(try reader.readString()) }
        }
    }
}
