internal import Admission
package import ControlPlane
internal import Leaderboards
package import ShardModel
internal import Synchronization

/// What the roster last said about guests and logins, so that most of their requests needn't ask it.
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
        let user: [UInt8]
        let generation: Int
        let signedOut: [DeviceID]
        /// False for a login that has only read so far, and so can still be linked.
        let isRegistered: Bool
        let checkedAt: MonotonicTime
    }

    private var table = FairShare<ProjectID>.Table<Key, Known>(capacity: 48_000)

    subscript(key: Key) -> Known? { table[key] }

    mutating func insert(_ known: Known, for key: Key) {
        // Responses can overtake each other.
        if let last = self[key], last.user == known.user,
            (last.generation, last.signedOut.count) > (known.generation, known.signedOut.count)
        {
            return
        }
        table.set(known, for: key, owner: key.project)
    }
}

extension Gatekeeper {
    /// How long another node may still accept the writes of a signed-out device.
    static let accountNanosecondsMax: UInt64 = 2_000_000_000

    /// The caller as the player whom they stand for. Nil if the roster must be asked first.
    ///
    /// Reads accept a settled answer of any age, so that rankings don't depend on the roster's shard.
    package func resolved(_ caller: Caller, isReading: Bool) -> Caller? {
        guard let id = caller.userName, id.first == UInt8(ascii: "_") else { return caller }
        let isSession = caller.sessionGeneration != nil
        guard isSession || isAccount(String(decoding: id, as: UTF8.self), in: caller.project) else { return caller }
        if isReading, isSession { return caller }
        guard let known = knownAccount(id, in: caller.project) else { return nil }
        if !isSession, wasUnlinked(caller, from: known.user) { return nil }
        let isFresh = clock.uptime().nanoseconds < known.checkedAt.nanoseconds + Self.accountNanosecondsMax
        let isSettled = isSession || known.isRegistered
        guard isReading ? isFresh || isSettled : isFresh && isSettled else { return nil }
        return caller.resolved(to: known.user, generation: known.generation, signedOut: known.signedOut)
    }

    /// The same for a write, with the roster's answer. Nil if the session has ended, or the login must be registered first.
    package func resolved(_ caller: Caller, by state: AccountState) -> Caller? {
        guard let id = caller.userName else { return caller }
        if caller.sessionGeneration == nil, !state.isRegistered(login: id) { return nil }
        note(state, of: id, in: caller.project)
        return caller.resolved(to: state.user, generation: state.generation, signedOut: state.signedOut)
    }

    package func note(_ state: AccountState, of id: [UInt8], in project: ProjectID) {
        let known = AccountCache.Known(
            user: state.user, generation: state.generation, signedOut: state.signedOut, isRegistered: state.hasLogin,
            checkedAt: clock.uptime())
        accounts.withLock { $0.insert(known, for: AccountCache.Key(project: project, id: id)) }
    }

    func knownAccount(_ id: [UInt8], in project: ProjectID) -> AccountCache.Known? {
        let key = AccountCache.Key(project: project, id: id)
        return accounts.withLock { $0[key] }
    }
}

extension AccountState {
    package func isRegistered(login: [UInt8]) -> Bool {
        hasLogin && (user == login || links.contains(String(decoding: login, as: UTF8.self)))
    }
}

extension Caller {
    /// Nil for a session that has ended.
    fileprivate func resolved(to user: [UInt8], generation: Int, signedOut: [DeviceID]) -> Caller? {
        if let sessionGeneration {
            return user == userName && generation <= sessionGeneration && !signedOut.contains(sessionDevice)
                ? self : nil
        }
        return user == userName ? self : acting(as: String(decoding: user, as: UTF8.self), generation: generation)
    }
}
