/// The accusers of a node that didn't answer, and the time it has to refute.
///
/// A single accuser may be slow itself, so the time starts long. Each independent confirmation shortens it towards the
/// minimum (Lifeguard's *dynamic suspicion*): max − (max − min) · log(c + 1) / log(k + 1) after c of k confirmations.
struct Suspicion: Hashable, Sendable {
    let incarnation: UInt64
    private let start: Instant
    // In nanoseconds, since they are read for every packet.
    private let least: Int64
    private let most: Int64
    /// Number of confirmations that shorten the time to the minimum.
    private let expected: Int
    /// In order of arrival. The first one isn't a confirmation.
    private(set) var accusers: [NodeID]
    /// Extra time for pauses of this process.
    private var extra: Int64 = 0
    /// How often the suspect was pinged directly, and when last.
    private var calls = 0
    private var lastCall: Instant?
    /// When the suspect was last told that it is suspected, after a packet from it.
    private var lastReminder: Instant?

    static let expectedMax = 3
    /// log(c + 1) / log(k + 1) in thousandths, for k = 0…3.
    private static let shrinkage: [[Int64]] = [[1000], [0, 1000], [0, 631, 1000], [0, 500, 792, 1000]]

    init(
        incarnation: UInt64, accuser: NodeID, at start: Instant, least: Duration, most: Duration, expected: Int
    ) {
        self.incarnation = incarnation
        self.start = start
        self.least = least.nanoseconds
        self.most = most.nanoseconds
        self.expected = min(max(expected, 0), Self.expectedMax)
        accusers = [accuser]
    }

    var deadline: Instant {
        let confirmations = min(accusers.count - 1, expected)
        let shrinkage = Self.shrinkage[expected][confirmations]
        return Instant(nanoseconds: start.nanoseconds + most - (most - least) / 1000 * shrinkage + extra)
    }

    /// - Returns: whether this is a new confirmation that shortens the time
    mutating func confirm(_ accuser: NodeID) -> Bool {
        guard accusers.count <= expected, !accusers.contains(accuser) else { return false }
        accusers.append(accuser)
        return true
    }

    /// The next action: to ping the suspect once more, or to declare it dead. The pings come at the end of the time. If
    /// confirmations cut that short, the suspect gets extra time for them.
    ///
    /// - Parameters:
    ///   - callsMax: number of pings
    ///   - spacing: nanoseconds to wait after each ping
    func nextStep(callsMax: Int, spacing: Int64) -> (due: Instant, isCall: Bool) {
        let planned = Instant(nanoseconds: deadline.nanoseconds - spacing * Int64(callsMax - calls))
        let earliest = lastCall.map { Instant(nanoseconds: $0.nanoseconds + spacing) } ?? start
        return (max(planned, earliest), calls < callsMax)
    }

    mutating func noteCall(at now: Instant) {
        calls += 1
        lastCall = now
    }

    /// - Returns: whether to tell the suspect now that it is suspected; at most once per `spacing`
    mutating func remind(at now: Instant, spacing: Int64) -> Bool {
        if let lastReminder, now.nanoseconds - lastReminder.nanoseconds < spacing { return false }
        lastReminder = now
        return true
    }

    mutating func extend(by duration: Duration) {
        extra += duration.nanoseconds
        lastCall = lastCall?.advanced(by: duration)
    }
}
