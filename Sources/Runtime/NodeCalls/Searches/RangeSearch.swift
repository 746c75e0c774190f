package import Leaderboards
package import ShardModel

/// A page of the entries whose first column is within two bounds, either of which may be empty.
package struct RangeSearch: RankingSearch {
    package struct Finding: Sendable {
        /// Of the whole range.
        package let count: Int
        package let entries: [Entry]
    }

    package static let operation: PeerOperation = "search-range"
    package var bisectionCount: Int { 2 + limit / 40 }

    let least: Score
    let greatest: Score
    let offset: Int
    let limit: Int

    package init(from least: Score, through greatest: Score, offset: Int, limit: Int) {
        self.least = least
        self.greatest = greatest
        self.offset = offset
        self.limit = limit
    }

    package func run(in ranking: SortedRows, metadata: Bool) throws(Refusal) -> Finding {
        let places = try ranking.places(from: least, through: greatest)
        return Finding(
            count: places.count, entries: try ranking.rows(places.dropFirst(offset).prefix(limit), metadata: metadata))
    }
}

// In bytes: the properties in their order, with numbers as varints, and optionals as lists.

extension RangeSearch: PeerMessage {
    package func write(to writer: inout ByteWriter) {
        least.write(to: &writer)
        greatest.write(to: &writer)
        writer.writeCount(offset)
        writer.writeCount(limit)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        least = try Score(from: &reader)
        greatest = try Score(from: &reader)
        offset = try reader.readCount()
        limit = try reader.readCount(atMost: 1000)
    }
}

extension RangeSearch.Finding: PeerMessage {
    package func write(to writer: inout ByteWriter) {
        writer.writeCount(count)
        PeerList(entries).write(to: &writer)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        count = try reader.readCount()
        entries = try PeerList(from: &reader).elements
    }
}
