import Leaderboards
import ShardModel

/// Limited room that a game's players share, such as the plan's entries.
struct StoragePool {
    /// Differs between the pools of a project.
    let id: UInt64
    let limit: Int
    let used: Int
    /// How much an address may add. A player may add half of it.
    var share: Int
    /// Whether devices stop short of the limit.
    var hasReserve = true

    /// Twenty addresses then take half of a pool.
    static let shareCount = 40

    /// - Parameters:
    ///   - weight: the part of a share that is available in this shard
    ///   - shareMin: enough for a few scores
    init(id: UInt64, limit: Int, used: Int, weight: Double = 1, shareMin: Int) {
        (self.id, self.limit, self.used) = (id, limit, used)
        share = max(Int(Double(limit / Self.shareCount) * weight), limit / 1000, shareMin)
    }
}

/// What players and addresses have recently added to a project's pools in one shard. The more a sender has added, the
/// earlier a pool is full for them (docs/internals/payers.md).
///
/// Not part of the shard's state: like an `Allowance`, it only decides what the owner refuses.
struct GrowthLedger {
    /// Hashes of a `Sender`.
    struct Subjects {
        let player: UInt64
        let address: UInt64

        init(user: UnsafeRawBufferPointer, network: UInt64) {
            player = ContentHasher.hash(of: user).low
            address = withUnsafeBytes(of: network) { ContentHasher.hash(of: $0).high }
        }
    }

    /// The limit that a sender has reached.
    enum Bound: Equatable {
        case player(Int)
        case address(Int)
        case devices(Int)
    }

    static let countMax = 3072
    static let halfLife = Duration.seconds(24 * 3600)

    /// By subject and pool, as fractions of the pool.
    private(set) var charges: [UInt64: Double] = [:]
    private var nextHalving = Timestamp(milliseconds: 0)

    /// Nil if the sender may add the amount.
    func bound(on amount: Int, in pool: StoragePool, for sender: Subjects) -> Bound? {
        let total = pool.used + amount
        if amount <= 0 || total <= pool.limit / 4 { return nil }
        let address = charge(of: sender.address, in: pool)
        let isLight = address <= pool.share / 10
        // One large attachment may be more than a share.
        if isLight, total <= pool.limit / 2, charge(of: sender.player, in: pool) <= pool.share / 10 { return nil }
        if charge(of: sender.player, in: pool) + amount > pool.share / 2 { return .player(pool.share / 2) }
        if address + amount > pool.share { return .address(pool.share) }
        let ceiling = pool.limit - pool.limit / (isLight ? 20 : 10)
        return pool.hasReserve && total > ceiling ? .devices(ceiling) : nil
    }

    /// Charges no more than a share, so that one player can't use up that of their address.
    mutating func add(_ amount: Int, to pool: StoragePool, for sender: Subjects) {
        // Most games stay this small, and need no ledger.
        guard amount > 0, pool.limit > 0, pool.used > pool.limit / StoragePool.shareCount else { return }
        if charges.count >= Self.countMax - 1 {
            // Fewer than half can be above twice the mean.
            let threshold = 2 * charges.values.reduce(0, +) / Double(charges.count)
            charges = charges.filter { $0.value > threshold }
        }
        func raise(_ charge: inout Double, by fraction: Double, upTo share: Int) -> Double {
            let rise = max(0, min(fraction, Double(share) / Double(pool.limit) - charge))
            charge += rise
            return rise
        }
        let fraction = Double(amount) / Double(pool.limit)
        let rise = raise(&charges[sender.player ^ pool.id, default: 0], by: fraction, upTo: pool.share / 2)
        _ = raise(&charges[sender.address ^ pool.id, default: 0], by: rise, upTo: pool.share)
    }

    mutating func age(to now: Timestamp) {
        while nextHalving <= now {
            charges = charges.compactMapValues { $0 > 0x1p-14 ? $0 / 2 : nil }
            nextHalving = (charges.isEmpty ? now : nextHalving).advanced(by: Self.halfLife)
        }
    }

    private func charge(of subject: UInt64, in pool: StoragePool) -> Int {
        charges[subject ^ pool.id].map { Int(($0 * Double(pool.limit)).rounded()) } ?? 0
    }
}
