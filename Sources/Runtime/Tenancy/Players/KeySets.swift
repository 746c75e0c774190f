internal import Leaderboards
internal import Admission
internal import Logging
internal import Synchronization

/// Fetches the published keys of a tenant. Tenants choose the address, so an implementation must only connect to public
/// servers: `KeySetURL` checks the form of the address, and the fetcher what a name resolves to.
package protocol KeySetFetcher: Sendable {
    /// Returns the body, of at most `byteCountMax` bytes.
    func fetch(_ url: KeySetURL, byteCountMax: Int) async throws -> [UInt8]
}

/// Fetches nothing.
package struct NoKeySets: KeySetFetcher {
    package init() {}
    package func fetch(_ url: KeySetURL, byteCountMax: Int) async throws -> [UInt8] { throw CancellationError() }
}

/// The published key sets of tenants, by their addresses.
///
/// A set is fetched when it is first needed and then every few minutes, and once in between for an unknown `kid`, then
/// not again for a while. After a failed fetch the old set stays. Requests that need a set wait while it is being
/// fetched. A set that no project names is dropped.
final class KeySets: Sendable {
    static let byteCountMax = 64 << 10
    static let keyCountMax = 64
    /// A project names far fewer, so at this number most of its sets are obsolete.
    static let projectCountMax = 24
    /// How many sets are refreshed at the same time.
    static let fetchCountMax = 16

    private struct KeySet: Sendable {
        /// Only one task fetches the set at a time.
        let turn = AsyncLock()
        var keys: [String: VerifyingKey] = [:]
        /// Differs after each change; 0 before the first fetch.
        var version: UInt64 = 0
        var body: [UInt8] = []
        /// The time of the last attempt; nil if there was none.
        var triedAt: UInt64?
        /// The project that pays for it.
        var project: String
    }

    private let sets = Mutex<[String: KeySet]>([:])
    private let versions = Atomic<UInt64>(0)
    let configuration: PlayerTokens.Configuration
    private let fetcher: any KeySetFetcher
    private let clock: AccessClock
    private let logger: Logger
    /// The addresses that projects name, each with one of its projects.
    private let named: @Sendable () -> [String: String]

    init(
        _ configuration: PlayerTokens.Configuration, fetcher: any KeySetFetcher, clock: AccessClock, logger: Logger,
        named: @escaping @Sendable () -> [String: String]
    ) {
        self.named = named
        self.configuration = configuration
        self.fetcher = fetcher
        self.clock = clock
        self.logger = logger
    }

    func version(of url: String) -> UInt64? { sets.withLock { $0[url]?.version } }

    /// Fetches the set if it lacks the key. Returns false if it could never be fetched.
    func load(_ id: String, from url: String, for project: String) async -> Bool {
        if known(id, url) != nil { return true }
        guard let address = KeySetURL(url, privateRanges: configuration.privateRanges) else { return true }
        let turn = turn(of: url, for: project)
        await turn.begin()
        defer { turn.end() }
        if mayTry(url) { await fetch(address, for: project) }
        return version(of: url) ?? 0 > 0
    }

    private func turn(of url: String, for project: String) -> AsyncLock {
        if sets.withLock({ $0[url] == nil && $0.values.count { $0.project == project } >= Self.projectCountMax }) {
            dropUnnamed()
        }
        return sets.withLock { sets in
            if let set = sets[url] { return set.turn }
            let set = KeySet(project: project)
            sets[url] = set
            return set.turn
        }
    }

    private func dropUnnamed() {
        let named = named()
        sets.withLock { sets in
            for url in Array(sets.keys) {
                if let project = named[url] { sets[url]?.project = project } else { sets[url] = nil }
            }
        }
    }

    /// Nil if the key isn't in memory.
    func known(_ id: String, _ url: String) -> (key: VerifyingKey, version: UInt64)? {
        sets.withLock { sets in
            guard let set = sets[url], let key = set.keys[id] else { return nil }
            return (key, set.version)
        }
    }

    private func mayTry(_ url: String) -> Bool {
        let now = clock.uptime().nanoseconds
        let pause = UInt64(configuration.refetchInterval.components.seconds) * 1_000_000_000
        return sets.withLock { $0[url]?.triedAt }.map { now >= $0 + pause } ?? true
    }

    private func fetch(_ url: KeySetURL, for project: String) async {
        var url = url
        // Other projects may rely on a set that has keys, so it must not wait for this one's lookups.
        if version(of: url.text) ?? 0 == 0 { url.payer = project }
        let tried = clock.uptime().nanoseconds
        var body: [UInt8] = []
        var keys: [String: VerifyingKey]?
        do {
            body = try await fetcher.fetch(url, byteCountMax: Self.byteCountMax)
            keys = Self.keys(in: body)
            if keys == nil {
                logger.notice("the key set of project \(project) isn't valid", metadata: ["host": "\(url.host)"])
            }
        } catch {
            // The response isn't logged: it may come from a server that only this machine can reach.
            logger.notice(
                "can't fetch the key set of project \(project)",
                metadata: ["host": "\(url.host)", "kind": "\(type(of: error))"])
        }
        sets.withLock { sets in
            guard var set = sets[url.text] else { return }
            set.triedAt = tried
            if let keys, body != set.body {
                set.keys = keys
                set.body = body
                set.version = versions.add(1, ordering: .relaxed).newValue
            }
            sets[url.text] = set
        }
    }

    /// Nil if the body isn't a key set. Ignores keys without an ID.
    static func keys(in body: [UInt8]) -> [String: VerifyingKey]? {
        guard let set = PublishedKeySet(body) else { return nil }
        return Dictionary(set.keys.compactMap { id, key in id.map { ($0, key) } }) { _, last in last }
    }

    /// Fetches all sets again, several at a time, so that a server that doesn't answer doesn't delay the others.
    func fetchAgain() async {
        dropUnnamed()
        var due = FairShare<String>.Queue<String>(capacity: .max)
        let projects = sets.withLock { $0.mapValues(\.project) }
        for (url, project) in projects { _ = due.append(url, for: project) }
        await withTaskGroup(of: Void.self) { group in
            let count = due.count
            while let (project, text) = due.next() {
                if count - due.count > Self.fetchCountMax { await group.next() }
                guard let url = KeySetURL(text, privateRanges: configuration.privateRanges) else { continue }
                group.addTask { await self.fetch(url, for: project) }
            }
        }
    }
}
