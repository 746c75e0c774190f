/// The effect of striking or restoring a score. Stored in the order of its properties.
package struct StrikeResult: Hashable, Sendable {
    package var subject: PlayerScore
    /// False if the score already was in the requested state.
    package var isChange = false
    /// Stored as one byte of bits.
    package var warnings: Set<StrikeWarning> = []
    package var changes: [Change] = []

    package init(_ subject: PlayerScore) { self.subject = subject }

    /// The player's entry in one ranking.
    package struct Change: Hashable, FieldCoded {
        package var season: SeasonName?
        /// The value of a run dimension, if the ranking belongs to one.
        package var level: FeedEvent.Dimension?
        package var before: StoredEntry?
        package var after: StoredEntry?
        /// How many entries with the score and time of `before` had arrived earlier.
        package var earlierTieCount = 0

        package init(season: SeasonName?, level: FeedEvent.Dimension?, before: StoredEntry?, after: StoredEntry?) {
            (self.season, self.level, self.before, self.after) = (season, level, before, after)
        }

        package static let layout = Layout(
            Self.init, .optional(\.season), .optional(\.level), .optional(\.before), .optional(\.after)
        ).then(.count(\.earlierTieCount))
    }
}

/// Why an entry may differ from the one that all remaining scores would give. Stored, so never reuse a bit.
package enum StrikeWarning: UInt8, CaseIterable, Sendable {
    case unrecordedScores = 1
    case estimatedTime = 2
    /// The only one that stops a strike, unless it is forced.
    case missingScores = 4

    package var code: String {
        switch self {
        case .unrecordedScores: "unrecorded_scores"
        case .estimatedTime: "estimated_time"
        case .missingScores: "missing_scores"
        }
    }

    package var message: String {
        switch self {
        case .unrecordedScores:
            "The history wasn't keeping all scores or has a gap, so the player may have sent one that should count instead."
        case .estimatedTime:
            "The remaining score is no longer in the history, so its time is an estimate and its metadata may be lost."
        case .missingScores:
            "The history doesn't account for the player's entry, so their remaining scores are unknown."
        }
    }
}

extension StrikeResult: ByteCoded {
    package func write(to writer: inout ByteWriter) {
        subject.write(to: &writer)
        writer.write(flag: isChange)
        writer.write(warnings.reduce(UInt8(0)) { $0 | $1.rawValue })
        changes.write(to: &writer)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        subject = try reader.readValue()
        isChange = try reader.readFlag()
        let bits: UInt8 = try reader.read()
        warnings = Set(StrikeWarning.allCases.filter { bits & $0.rawValue != 0 })
        guard warnings.count == bits.nonzeroBitCount else { throw .invalid("warnings") }
        changes = try reader.readValue()
    }
}
