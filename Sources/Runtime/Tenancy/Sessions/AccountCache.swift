internal import Admission
package import ControlPlane
internal import Synchronization

/// What the roster last said about guests and logins, so that most of their requests needn't ask it.
///
/// When the newer of its two halves is full, the older one is dropped.
struct AccountCache: Sendable {
    struct Key: Hashable, Sendable {
        let project: ProjectID
        /// In bytes, because different ids can be equal as strings.
        let id: [UInt8]

        func hash(into hasher: inout Hasher) {
            hasher.combine(project)
            id.withUnsafeBytes { hasher.combine(bytes: $0) }
        }
    }

    struct Known: Sendable {
        let user: String
        let generation: Int
        /// False for a login that has only read so far, and so can still be linked.
        let isRegistered: Bool
        let checkedAt: MonotonicTime
    }

    private static let halfCountMax = 1 << 15
    private var newer: [Key: Known] = [:]
    private var older: [Key: Known] = [:]

    subscript(key: Key) -> Known? { newer[key] ?? older[key] }

    mutating func insert(_ known: Known, for key: Key) {
        // Responses can overtake each other.
        if let last = self[key], last.user == known.user, last.generation > known.generation { return }
        if newer.count >= Self.halfCountMax {
            older = newer
            newer = [:]
        }
        newer[key] = known
    }
}

extension Gatekeeper {
    /// How long another node may still accept the writes of an erased player.
    private static let accountNanosecondsMax: UInt64 = 2_000_000_000

    /// The caller as the player whom they stand for. Nil if the roster must be asked first.
    ///
    /// Reads accept a settled answer of any age, so that rankings don't depend on the roster's shard.
    package func resolved(_ caller: Caller, isReading: Bool) -> Caller? {
        guard let id = caller.userName, id.first == UInt8(ascii: "_") else { return caller }
        let isSession = caller.sessionGeneration != nil
        guard isSession || isAccount(String(decoding: id, as: UTF8.self), in: caller.project) else { return caller }
        if isReading, isSession { return caller }
        guard let known = knownAccount(id, in: caller.project) else { return nil }
        let isFresh = clock.uptime().nanoseconds < known.checkedAt.nanoseconds + Self.accountNanosecondsMax
        let isSettled = isSession || known.isRegistered
        guard isReading ? isFresh || isSettled : isFresh && isSettled else { return nil }
        if id.withUnsafeBytes({ $0.equals(known.user) }) || known.user == caller.user { return caller }
        return isSession ? nil : caller.acting(as: known.user)
    }

    package func noteAccount(_ id: String, is user: String, generation: Int, isRegistered: Bool, in project: ProjectID)
    {
        let known = AccountCache.Known(
            user: user, generation: generation, isRegistered: isRegistered, checkedAt: clock.uptime())
        accounts.withLock { $0.insert(known, for: AccountCache.Key(project: project, id: Array(id.utf8))) }
    }

    func knownAccount(_ id: [UInt8], in project: ProjectID) -> AccountCache.Known? {
        let key = AccountCache.Key(project: project, id: id)
        return accounts.withLock { $0[key] }
    }
}
