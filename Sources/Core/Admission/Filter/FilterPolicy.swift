/// A project's settings for the request filter.
package struct FilterPolicy: Hashable, Sendable {
    package enum Mode: String, Hashable, Sendable, CaseIterable {
        /// The filter examines nothing.
        case off
        /// Every request passes; those that would have been refused are reported.
        case detect
        case block
    }

    package static let thresholdAccepted = 1...100

    package var mode: Mode
    /// Requests with this score or more are reported or refused. 5 is one critical rule, or two lesser ones in one
    /// text.
    package let threshold: Int
    /// The enabled rules.
    package var rules: FilterRuleSet

    /// - Parameter threshold: clamped to the accepted range
    package init(mode: Mode = .detect, threshold: Int = 5, rules: FilterRuleSet = .all) {
        self.mode = mode
        self.threshold = Self.thresholdAccepted.clamping(threshold)
        self.rules = rules
    }
}

/// The part of a request that a text belongs to.
package enum FilterField: String, Hashable, Sendable, CaseIterable {
    case user
    /// A JSON object. Each string in it, name or value, is a separate text and may have several lines.
    case metadata
    case leaderboard
    /// The name or the value of a dimension.
    case dimension
    case idempotencyKey = "idempotency-key"
    case query
}
