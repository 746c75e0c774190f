/// A run's ranks in its seasons and on its levels: as its acceptance made them, or else as they were foreseen.
package struct RunOutcome: Hashable, Sendable, FieldCoded {
    package var windows: [WindowOutcome]
    package var levels: [LevelOutcome]

    package init(_ outcome: SubmissionOutcome) { (windows, levels) = (outcome.windows, outcome.levels) }

    private init(windows: [WindowOutcome], levels: [LevelOutcome]) { (self.windows, self.levels) = (windows, levels) }

    package static let layout = Layout(Self.init(windows:levels:), .value(\.windows), .value(\.levels))
}

extension WindowOutcome: FieldCoded {
    package static let layout = Layout(
        Self.init, .text(\.window), .text(\.season), .flag(\.accepted), .value(\.score), .optionalRank(\.rank),
        .optionalRank(\.previousRank))
}

extension LevelOutcome: FieldCoded {
    package static let layout = Layout(
        { (dimension: String, value: String, isAccepted: Bool) in
            Self(dimension: dimension, value: value, outcome: .init(status: isAccepted ? .accepted : .unchanged))
        }, .text(\.dimension), .text(\.value), .flag(\.outcome.isAccepted)
    )
    .then(.value(\.outcome.score), .optional(\.outcome.previousScore), .optionalRank(\.outcome.rank))
    .then(.optionalRank(\.outcome.previousRank), .value(\.outcome.windows))
}
