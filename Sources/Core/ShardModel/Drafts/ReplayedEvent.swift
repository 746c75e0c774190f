package import Leaderboards

/// An event of a player's history, as a replay needs it: a score, or the loss of entries.
package struct ReplayedEvent: Hashable, Sendable {
    package enum Kind: UInt8, Sendable {
        case score = 0
        /// The player was removed from all rankings.
        case removal = 1
        /// The player left at least the open rankings.
        case departure = 2
    }

    /// The season that a score was assigned to when it arrived.
    package struct Placement: Hashable, Sendable {
        package var season: SeasonName
        package var isLate: Bool
        /// Whether the player had no entry there.
        package var isFirst: Bool

        package init(_ season: SeasonName, isLate: Bool, isFirst: Bool) {
            (self.season, self.isLate, self.isFirst) = (season, isLate, isFirst)
        }
    }

    package var kind = Kind.score
    /// Empty for a score that didn't come from the history.
    package var id = ""
    package var user: [UInt8]
    /// Increases with the order of arrival.
    package var order: UInt64
    /// The real time, while `at` and `deviceAt` go by the leaderboard's clock.
    package var arrivedAt: Timestamp
    package var score = Score()
    package var at: Timestamp
    package var deviceAt: Timestamp?
    package var metadata: [UInt8] = []
    package var build: String?
    package var override: SubmissionTerms.Override?
    /// The player's dimensions: names and values alternate.
    package var dimensions: [String] = []
    /// Whether the player had no all-time entry.
    package var isFirst = false
    package var placements: [Placement] = []

    package init(user: [UInt8], order: UInt64, arrivedAt: Timestamp) {
        (self.user, self.order, self.arrivedAt, at) = (user, order, arrivedAt, arrivedAt)
    }
}

// The properties in order.
extension ReplayedEvent: ByteCoded {
    package func write(to writer: inout ByteWriter) {
        writer.write(kind.rawValue)
        writer.writeRun(id)
        writer.writeRun(user)
        writer.write(order)
        writer.write(arrivedAt.milliseconds)
        score.write(to: &writer)
        writer.write(at.milliseconds)
        writer.writeOptional(deviceAt)
        writer.writeRun(metadata)
        writer.writeOptional(build)
        writer.writeOptional(self.override?.rawValue)
        writer.writeRuns(dimensions)
        writer.write(flag: isFirst)
        writer.writeCount(placements.count)
        for placement in placements {
            placement.season.write(to: &writer)
            writer.write(flag: placement.isLate)
            writer.write(flag: placement.isFirst)
        }
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        guard let kind = Kind(rawValue: try reader.read()) else { throw .invalid("kind of event") }
        self.kind = kind
        id = try reader.readString()
        user = try reader.readArray()
        order = try reader.read()
        arrivedAt = try reader.readTime()
        score = try reader.readValue()
        at = try reader.readTime()
        deviceAt = try reader.readOptionalTime()
        metadata = try reader.readArray()
        build = try reader.readOptionalString()
        self.override = try reader.readOptionalString().flatMap(SubmissionTerms.Override.init)
        dimensions = try reader.readStrings()
        isFirst = try reader.readFlag()
        for _ in try reader.readIndices() {
            placements.append(
                Placement(try reader.readValue(), isLate: try reader.readFlag(), isFirst: try reader.readFlag()))
        }
    }
}
