package import Leaderboards

/// Names a season of a leaderboard. Where it is optional, nil is the all-time ranking.
package struct SeasonName: Hashable, ByteCoded {
    package var window: String
    package var id: String

    package init(window: String, id: String) { (self.window, self.id) = (window, id) }

    package func write(to writer: inout ByteWriter) {
        writer.writeRun(window)
        writer.writeRun(id)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        window = try reader.readString()
        id = try reader.readString()
    }
}

/// Everything that one ranking stores for one member: the score, i64 time, run metadata, varint values and a run for each.
package struct StoredEntry: Hashable, ByteCoded {
    package var score: Score
    package var at: Timestamp
    /// A JSON object, or empty.
    package var metadata: [UInt8]
    /// The value of each dimension, empty for none.
    package var values: [[UInt8]]

    package init(score: Score, at: Timestamp, metadata: [UInt8] = [], values: [[UInt8]] = []) {
        (self.score, self.at, self.metadata, self.values) = (score, at, metadata, values)
    }

    package func write(to writer: inout ByteWriter) {
        score.write(to: &writer)
        writer.write(at.milliseconds)
        writer.writeRun(metadata)
        writer.writeCount(values.count)
        for value in values { writer.writeRun(value) }
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        score = try reader.readValue()
        at = try reader.readTime()
        metadata = try reader.readArray()
        values = []
        for _ in try reader.readIndices() { values.append(try reader.readArray()) }
    }
}
