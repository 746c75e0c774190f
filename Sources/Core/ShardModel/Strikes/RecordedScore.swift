package import Leaderboards

/// One submitted score, with the effect that it had when it arrived. Stored in notes, in the order of its properties.
package struct RecordedScore: Hashable, Sendable {
    /// The id of its event. Empty for a score that the history doesn't have yet.
    package var id: String
    /// Real time. All other times are by the leaderboard's clock.
    package var receivedAt: Timestamp
    package var at: Timestamp
    package var score: Score
    /// The time that a device gave, if it exceeded the maximum offline age.
    package var deviceAt: Timestamp?
    package var metadata: [UInt8] = []
    package var build: String?
    package var override: SubmissionTerms.Override?
    /// Nil if the event doesn't say.
    package var runDimensions: [FeedEvent.Dimension]?
    /// The all-time entry before and after it.
    package var previous: Score?
    package var result = Score()
    package var seasons: [SeasonEffect] = []
    /// Scores have the same number if no strike or restoration came between them.
    package var generation = 0
    /// The score counts only in seasons that were sealed by then: the player's other entries were removed.
    package var removedAt: Timestamp?

    package init(id: String, receivedAt: Timestamp, at: Timestamp, score: Score) {
        (self.id, self.receivedAt, self.at, self.score) = (id, receivedAt, at, score)
    }

    /// - Parameter time: nil for a removal from sealed seasons too
    package mutating func noteRemoval(at time: Timestamp?) {
        let time = time ?? Timestamp(milliseconds: .min)
        removedAt = min(removedAt ?? time, time)
    }

    package struct SeasonEffect: Hashable, Sendable {
        package var name: SeasonName
        /// The entry afterwards. Nil if the score was late.
        package var result: Score?
        /// The player had no entry before.
        package var isFirst: Bool

        package init(_ name: SeasonName, result: Score?, isFirst: Bool) {
            (self.name, self.result, self.isFirst) = (name, result, isFirst)
        }
    }
}

extension RecordedScore: ByteCoded {
    package func write(to writer: inout ByteWriter) {
        writer.writeRun(id)
        writer.write(receivedAt.milliseconds)
        writer.write(at.milliseconds)
        score.write(to: &writer)
        writer.writeOptional(deviceAt)
        writer.writeRun(metadata)
        writer.writeOptional(build)
        writer.writeOptional(self.override?.rawValue)
        writer.writeOptional(value: runDimensions)
        writer.writeOptional(value: previous)
        result.write(to: &writer)
        seasons.write(to: &writer)
        writer.writeCount(generation)
        writer.writeOptional(removedAt)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        id = try reader.readString()
        receivedAt = try reader.readTime()
        at = try reader.readTime()
        score = try reader.readValue()
        deviceAt = try reader.readOptionalTime()
        metadata = try reader.readArray()
        build = try reader.readOptionalString()
        if let name = try reader.readOptionalString() {
            guard let other = SubmissionTerms.Override(rawValue: name) else { throw .invalid("operator") }
            self.override = other
        }
        runDimensions = try reader.readOptionalValue()
        previous = try reader.readOptionalValue()
        result = try reader.readValue()
        seasons = try reader.readValue()
        generation = try reader.readCount()
        removedAt = try reader.readOptionalTime()
    }
}

extension RecordedScore.SeasonEffect: ByteCoded {
    package func write(to writer: inout ByteWriter) {
        name.write(to: &writer)
        writer.writeOptional(value: result)
        writer.write(flag: isFirst)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        name = try reader.readValue()
        result = try reader.readOptionalValue()
        isFirst = try reader.readFlag()
    }
}

extension FeedEvent.Dimension: ByteCoded {
    package func write(to writer: inout ByteWriter) {
        writer.writeRun(name)
        writer.writeRun(value)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        name = try reader.readString()
        value = try reader.readString()
    }
}
