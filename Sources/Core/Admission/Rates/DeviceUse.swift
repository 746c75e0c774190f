/// A request with a player's token or a publishable key.
package struct DeviceRequest: Sendable {
    package enum Kind: Sendable {
        case write, signIn, read
    }

    let kind: Kind
    package let cost: Int
    let address: Int
    let player: Int?

    /// - Parameters:
    ///   - address: a hash that clients can't predict
    ///   - player: likewise; nil for a publishable key
    package init(_ kind: Kind, cost: Int, address: Int, player: Int?) {
        (self.kind, self.cost) = (kind, cost)
        // Reads are metered separately, so that polling never costs a score.
        let mask = kind == .read ? -1 : 0
        self.address = address ^ mask
        self.player = player.map { $0 ^ mask }
    }
}

/// Divides a project's rate and month among its players and addresses (docs/internals/control-plane.md).
///
/// All devices draw on one pool that refills at the project's rate. The less a caller has asked for lately, the deeper
/// they may draw. So heavy callers are refused first, but get whatever the others leave. Light callers whom the pool
/// refuses draw on a reserve of the same size, which is mostly for reads.
package struct DeviceUse: Sendable {
    /// The deepest draw, in bursts.
    package static let poolBursts = 24
    /// How deep the requests of secret keys drain the pool: below all reads of devices, but above most scores.
    package static let keyBursts = 5
    package static let monthMemorySeconds = 14 * 86_400

    private var attempts = (addresses: UseMeter(inherits: false), players: UseMeter(inherits: false))
    private var admitted = (addresses: UseMeter(inherits: true), players: UseMeter(inherits: true))

    package init() {}

    /// Counts an attempt. Returns how many requests the pool may lack after it.
    package mutating func depth(
        for request: DeviceRequest, under limit: RateLimit, isInCluster: Bool = false, now: MonotonicTime
    ) -> Int {
        // With a shorter memory, the decay would run for nearly every request.
        let memory = max(5 * limit.tolerance, 1_000_000_000)
        attempts.addresses.decay(memory: memory, now: now)
        attempts.players.decay(memory: memory, now: now)
        let burst = Double(limit.burst)
        // One run may score on a few leaderboards. Anything longer is a backlog, which can wait.
        let runCostMax = max(2, limit.burst / 50)
        let isBacklog = request.kind == .write && request.cost > runCostMax
        // In full, one pupil's backlog would make the whole classroom heavy.
        let cost = isBacklog ? min(request.cost, 2 * runCostMax) : request.cost
        let address = attempts.addresses.add(cost, to: request.address) / burst
        // Without a token, the address stands for the player. Sign-ins count less, since a classroom's come at once.
        let anonymous = request.kind == .signIn ? address / 3 : address
        let player = request.player.map { attempts.players.add(cost, to: $0) / burst } ?? anonymous
        // The first part ranks the players of a heavy address, such as a proxy.
        let (anywhere, atLightAddress): (Double, Double) =
            switch request.kind {
            case .write: (1, Double(Self.poolBursts - 2))
            case .signIn: (1, 14)
            case .read: (0.5, 2.5)
            }
        // A node sees only a part of most addresses' requests. A larger factor would wrong those that use one node.
        let weight = isInCluster ? 2 * address : address
        if isBacklog { return limit.burst + Int(burst * max(0, 0.5 - weight)) }
        let overdraft = anywhere + atLightAddress / (1 + 16 * weight * weight)
        return limit.burst + Int(burst * max(0, 1 - player) * overdraft)
    }

    /// How many scores the allowance for batches may lack after it has paid for one that the pool refused at `depth`.
    /// 0 for a heavy caller.
    package static func overflowDepth(for request: DeviceRequest, depth: Int, under limit: RateLimit) -> Int {
        depth > limit.burst ? request.cost + min(depth - limit.burst, limit.burst / 2) : 0
    }

    /// How many requests the reserve may lack after an attempt that the pool has refused. 0 for a heavy caller.
    package mutating func reserveDepth(for request: DeviceRequest, under limit: RateLimit, isInCluster: Bool) -> Int {
        let (burst, factor) = (Double(limit.burst), isInCluster ? 2.0 : 1)
        let address = attempts.addresses.add(0, to: request.address) / burst
        // The pool can't tell a classroom's scores from a flood that is hardly faster, so both get the reserve.
        let isLightScore = request.kind == .write && request.cost == 1 && factor * address < 0.25
        guard request.kind == .read || isLightScore else {
            if request.kind == .write { countRefusal(of: request) }
            return 0
        }
        // Otherwise an address could fill the pool with scores and still read as a classroom does.
        let bothKinds = address + attempts.addresses.add(0, to: ~request.address) / burst
        let player = request.player.map { attempts.players.add(0, to: $0) / burst } ?? address
        let weight = max(player, factor * (isLightScore ? address : bothKinds) / 1.5)
        return Int(burst * Double(Self.poolBursts) * max(0, 1 - weight))
    }

    /// A player who ignores refusals makes their address heavy on every node, even on one that sees few of its requests.
    /// A few attempts are free, or a classroom that was refused once would keep itself out with its retries.
    private mutating func countRefusal(of request: DeviceRequest) {
        guard let player = request.player else { return }
        let excess = Int(attempts.players.add(0, to: player)) - 3
        if excess > 0 { attempts.addresses.add(min(2 * excess, 7), to: request.address) }
    }

    /// Counts a request as admitted. Returns the use of about the last two weeks.
    package mutating func count(_ request: DeviceRequest, now: MonotonicTime) -> MonthShare {
        let memory = UInt64(Self.monthMemorySeconds) * 1_000_000_000
        admitted.addresses.decay(memory: memory, now: now)
        admitted.players.decay(memory: memory, now: now)
        return add(request.cost, for: request)
    }

    /// Reverses `count` for a request that was refused.
    package mutating func discount(_ request: DeviceRequest) { _ = add(-request.cost, for: request) }

    /// Reverses `depth` and `count` for a request that will be metered again.
    package mutating func withdraw(_ request: DeviceRequest) {
        discount(request)
        attempts.addresses.add(-request.cost, to: request.address)
        if let player = request.player { attempts.players.add(-request.cost, to: player) }
    }

    private mutating func add(_ cost: Int, for request: DeviceRequest) -> MonthShare {
        MonthShare(
            address: admitted.addresses.add(cost, to: request.address),
            player: request.player.map { admitted.players.add(cost, to: $0) } ?? 0)
    }
}

/// A part of the month's requests, for one address and one player.
package struct MonthShare: Sendable {
    package let address: Double
    package let player: Double

    /// What they may use in any state of the month.
    package static func assured(of limit: Int64) -> MonthShare {
        MonthShare(address: max(100, Double(limit) / 500), player: max(100, Double(limit) / 50))
    }

    /// An address is unlimited while the project keeps an even pace. The further it is ahead, the less each gets.
    ///
    /// - Parameters:
    ///   - used: exceeds the limit only on a soft plan, whose shares then grow with it
    ///   - elapsed: the part of the month that has passed
    package static func allowed(of limit: Int64, used: Int64, elapsed: Double) -> MonthShare {
        let least = assured(of: max(limit, used))
        let lead = Double(used) - Double(limit) * (0.05 + 0.75 * elapsed)
        guard lead > 0 else { return MonthShare(address: .infinity, player: max(least.player, Double(limit) / 10)) }
        let left = 0.9 * Double(limit) - Double(used)
        return MonthShare(address: least.address * max(1, left / lead), player: least.player)
    }

    package func fits(_ share: MonthShare) -> Bool { address <= share.address && player <= share.player }
}
