/// A running mean and variance that forget: older observations count less (Welford's update, in which the weight of the
/// newest one has a lower bound).
struct Baseline: Hashable, Sendable {
    var mean = 0.0
    var variance = 0.0
    /// The number of observations.
    var count: UInt32 = 0

    /// - Parameters:
    ///   - memory: how many observations the mean reaches back; while there are fewer, all have the same weight
    ///   - isUnusual: whether the value has only an eighth of its weight
    mutating func learn(_ value: Double, memory: Int, isUnusual: Bool) {
        count = count == .max ? .max : count + 1
        let weight = max(1 / Double(count), 1 / Double(memory)) / (isUnusual ? 8 : 1)
        let difference = value - mean
        let step = weight * difference
        mean += step
        variance = (1 - weight) * (variance + difference * step)
    }
}

/// Tells whether an incident is under way. It is reported when it begins, and again only after it was over for a while.
struct Incident: Hashable, Sendable {
    /// The number of consecutive calm intervals that end it.
    private static let calmIntervals: UInt8 = 5

    /// 0 if there is none, else one more than the number of calm intervals.
    private(set) var code: UInt8 = 0
    var isOpen: Bool { code > 0 }

    init() {}

    /// - Returns: whether to report it
    /// - Parameters:
    ///   - isOver: the bound was exceeded in this interval
    ///   - isCalm: the value was below a lower bound, so that moving around the upper one is a single incident
    mutating func observe(isOver: Bool, isCalm: Bool) -> Bool {
        if isOver { return exchange(&code, with: 1) == 0 }
        if isOpen { code = isCalm ? code + 1 : 1 }
        if code > Self.calmIntervals { code = 0 }
        return false
    }

    init?(code: UInt8) {
        guard code <= 100 else { return nil }
        self.code = code
    }
}
