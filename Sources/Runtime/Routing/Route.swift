import NodeCalls
internal import Randomness

/// Decides where a request goes next, given what happened to it so far.
///
/// A request begins at the node that took it, goes on to the owner that this node knows of, and from there at most once
/// more, to the node that the owner names. Then, or if no owner is known, it waits and begins again until its time is
/// up. So there are no loops, and clients don't notice a fail-over that ends in time.
struct Route: Sendable {
    enum Step: Hashable, Sendable {
        case node(UInt64)
        /// Then ask this node again.
        case wait(Duration)
        case fail(ServiceError)
    }

    /// The number of the node that took the request.
    let home: UInt64
    /// By `NodeClock.uptime`.
    let deadline: Duration
    /// Doing it twice is the same as doing it once.
    let isRepeatable: Bool
    private var hopCount = 0
    /// Nil before the first wait, which most requests never need.
    private var backoff: Backoff?
    /// Separate, so that a fail-over doesn't lengthen the wait after it, as when the old owner names this node.
    private var ownerBackoff: Backoff?
    /// How often the request was sent to another node.
    private(set) var sendCount = 0

    static let hopCountMax = 2
    static let firstWait = Duration.milliseconds(20)
    static let longestWait = Duration.milliseconds(400)
    /// The longest wait while the shard has no owner: asking is cheap, and a fail-over is due within a second.
    static let longestWaitForOwner = Duration.milliseconds(50)

    /// Whether the next attempt exceeds what every request may have.
    var isRetry: Bool { sendCount > Self.hopCountMax }

    /// - Parameter isSent: whether it was sent to another node already
    init(from home: UInt64, deadline: Duration, isRepeatable: Bool, isSent: Bool = false) {
        self.home = home
        self.deadline = deadline
        self.isRepeatable = isRepeatable
        if isSent { (hopCount, sendCount) = (1, 1) }
    }

    /// - Parameters:
    ///   - node: the node that returned the error, or didn't answer; nil for this node
    ///   - spread: jitter: a new random number from 0 up to 1 for each call
    mutating func step(after error: ServiceError, from node: UInt64?, at now: Duration, spread: Double) -> Step {
        if error.isFinal(isRepeatable: isRepeatable) { return .fail(error) }
        // Another owner would say the same: the caller must ask for something else.
        if error == .divided || error == .homeMoved { return .fail(error) }
        // Waiting doesn't upgrade the owner, and the caller may have another call to fall back on.
        if error == .unknownOperation || error == .unreadableName { return .fail(error) }
        switch error {
        case .moved(let owner):
            guard let owner, owner != home, owner != node, hopCount < Self.hopCountMax, now < deadline else {
                let error = ServiceError.unavailable("no node owns the shard at the moment", retryAfter: 1)
                // Nodes that name each other both work for nothing.
                let isBounced = node != nil && owner != nil && owner != node
                return wait(or: error, at: now, spread, forOwner: !isBounced)
            }
            hopCount += 1
            sendCount += 1
            return .node(owner)
        // The client should ask another node. But a restart can be over before a load balancer has noticed it.
        case .unavailable where node == nil && error != .starting: return .fail(error)
        case .unavailable: return wait(or: error, at: now, spread, forOwner: true)
        default: return wait(or: error, at: now, spread)
        }
    }

    static let tooMuch = ServiceError.unavailable(
        "too many retries: the shard's owner can't be reached", retryAfter: 1)

    /// How long to wait before it begins again, since it may not be sent to another node now.
    mutating func postpone(at now: Duration, spread: Double) throws(ServiceError) -> Duration {
        guard case .wait(let time) = wait(or: Self.tooMuch, at: now, spread) else { throw Self.tooMuch }
        return time
    }

    private mutating func wait(
        or error: ServiceError, at now: Duration, _ spread: Double, forOwner: Bool = false
    ) -> Step {
        guard now < deadline else { return .fail(error) }
        var next = (forOwner ? ownerBackoff : backoff) ?? Backoff(Self.firstWait...Self.longestWait)
        let pause = min(next.next(jitter: spread), forOwner ? Self.longestWaitForOwner : Self.longestWait)
        if forOwner { ownerBackoff = next } else { backoff = next }
        hopCount = 0
        return .wait(min(pause, deadline - now))
    }
}

/// A budget for retries, so that an owner that is gone or slow doesn't get several times the load.
///
/// Each first attempt adds a fraction of a token, each retry takes one. The token is returned unless the other node
/// worked for nothing: it sent the request on, answered too late, or was overloaded. Without a token a request waits
/// for others.
struct RetryBudget: Sendable {
    /// During a hand-over each of several hundred waiting requests takes a few attempts.
    static let tokenCountMax = 1000.0
    static let share = 0.2
    private(set) var tokens = tokenCountMax

    mutating func noteFirst() { tokens = min(tokens + Self.share, Self.tokenCountMax) }

    /// False if there is none left.
    mutating func takeOne() -> Bool {
        guard tokens >= 1 else { return false }
        tokens -= 1
        return true
    }

    mutating func giveBack() { tokens = min(tokens + 1, Self.tokenCountMax) }
}
