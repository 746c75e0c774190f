/// The result of a submission on one level: the rankings of one value of a run dimension.
package struct LevelOutcome: Sendable, Hashable {
    package var dimension: String
    package var value: String
    /// It has no levels of its own.
    package var outcome: SubmissionOutcome

    package init(dimension: String, value: String, outcome: SubmissionOutcome) {
        self.dimension = dimension
        self.value = value
        self.outcome = outcome
    }
}

extension SubmissionOutcome {
    /// Whether the all-time entry of a level changed.
    package var isAcceptedOnLevel: Bool { levels.contains { $0.outcome.isAccepted } }

    /// Removes all other windows, also from its levels.
    package mutating func keepWindows(_ names: [String]) {
        windows.removeAll { !names.contains($0.window) }
        for index in levels.indices { levels[index].outcome.keepWindows(names) }
    }
}
