package import Leaderboards

/// One submitted score, with the effect that it had when it arrived. Stored in notes.
package struct RecordedScore: Hashable, FieldCoded {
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

    /// Sorted by dimension, as in a review.
    package var levels: [FeedEvent.Dimension] { (runDimensions ?? []).sorted { $0.name < $1.name } }

    /// - Parameter time: nil for a removal from sealed seasons too
    package mutating func noteRemoval(at time: Timestamp?) {
        let time = time ?? Timestamp(milliseconds: .min)
        removedAt = min(removedAt ?? time, time)
    }

    package struct SeasonEffect: Hashable, FieldCoded {
        package var name: SeasonName
        /// The entry afterwards. Nil if the score was late.
        package var result: Score?
        /// The player had no entry before.
        package var isFirst: Bool

        package init(_ name: SeasonName, result: Score?, isFirst: Bool) {
            (self.name, self.result, self.isFirst) = (name, result, isFirst)
        }

        package static let layout = Layout(Self.init, .value(\.name), .optional(\.result), .flag(\.isFirst))
    }

    package static let layout = Layout(Self.init, .text(\.id), .time(\.receivedAt), .time(\.at), .value(\.score)).then(
        .optionalTime(\.deviceAt), .bytes(\.metadata), .optionalText(\.build),
        .optional(\.override, of: .caseName(\.self)), .optional(\.runDimensions), .optional(\.previous),
        .value(\.result), .value(\.seasons), .count(\.generation), .optionalTime(\.removedAt))
}

extension FeedEvent.Dimension: FieldCoded {
    package static let layout = Layout(Self.init, .text(\.name), .text(\.value))
}
