import Leaderboards
package import ShardModel
import Synchronization

/// Adds players' profiles to what a node returns, from a cache that it revalidates while a project is being read.
///
/// If the roster doesn't respond in time, readers get the cached ones only. Its methods show anonymous players as they
/// are, so whatever players or the public can read must go through `seen(by:)`.
package final class NameDirectory: Sendable {
    package typealias Names = [[UInt8]: String]
    package typealias Appearances = [[UInt8]: Appearance]

    /// The knowledge that a project has no names, which a reader may keep so that it needs no lock.
    package struct NamelessPeriod {
        fileprivate let end: Duration
        fileprivate let namedProjectCount: Int
    }

    /// How long a reader waits for the roster.
    package static let patience = Duration.milliseconds(500)
    /// A local replica of this age may confirm that a project still has no names, which saves a round trip.
    private static let replicaAgeMax = Duration.milliseconds(700)

    private let service: (any LeaderboardService)?
    let clock: any NodeClock
    private let cache = Mutex(NameCache())
    /// How often a project got its first name, which ends every `NamelessPeriod`. Changed under the lock.
    private let namedProjectCount = Atomic(0)
    private let tasks = BackgroundTasks()
    private let anonymity: AnonymityRegistry
    private let isRepairingRegistry = Atomic(false)

    /// - Parameter service: nil for a directory without names, which needn't run
    package init(
        _ service: (any LeaderboardService)? = nil, anonymity: AnonymityRegistry = .everyProject,
        clock: any NodeClock = SystemClock()
    ) {
        self.anonymity = anonymity
        self.service = service
        self.clock = clock
    }

    /// Runs the lookups until it is cancelled.
    package func runLookups() async { await tasks.runAll() }

    /// Adds cached names without waiting. Returns false if some are unknown, and `named` must be awaited.
    package func addCachedNames(to entries: inout [Entry], in project: String) -> Bool {
        var nameless: NamelessPeriod?
        return addCachedNames(to: &entries, in: project, nameless: &nameless)
    }

    /// - Parameters:
    ///   - nameless: kept by the caller between calls for the same project
    ///   - viewer: see `ProfileView`
    package func addCachedNames(
        to entries: inout [Entry], in project: String, nameless: inout NamelessPeriod?,
        seenBy viewer: @autoclosure () -> [UInt8]? = nil
    ) -> Bool {
        if entries.isEmpty || entries[0].isClan { return true }
        if let nameless, nameless.namedProjectCount == namedProjectCount.load(ordering: .acquiring),
            clock.uptime() < nameless.end
        {
            return true
        }
        return withCache(of: project) { cache, state, isUsable in
            let acceptsMisses =
                state.isUnreachable && (viewer() == nil || !(state.hasAnonymous || anonymity.contains(project)))
            guard isUsable else { return acceptsMisses }
            guard state.hasNames else {
                nameless = NamelessPeriod(
                    end: state.quietUntil, namedProjectCount: namedProjectCount.load(ordering: .relaxed))
                return true
            }
            for index in entries.indices {
                if let found = cache.appearance(of: entries[index].user, in: state) {
                    entries[index].name = found.name
                    entries[index].details = found.details
                } else if !acceptsMisses {
                    return false
                }
            }
            if state.hasAnonymous, let viewer = viewer() { entries.maskAnonymous(except: viewer) }
            return true
        } ?? true
    }

    package func named(_ entries: [Entry], in project: String) async -> [Entry] {
        await seen(by: nil).named(entries, in: project)
    }

    package func seen(by viewer: [UInt8]?) -> ProfileView { ProfileView(directory: self, viewer: viewer) }

    /// The names of those who have one.
    package func names(of users: [[UInt8]], in project: String, within patience: Duration = NameDirectory.patience)
        async -> Names
    {
        await appearances(of: users, in: project, within: patience).found.compactMapValues(\.name)
    }

    /// - Returns: the profiles, and the users whose profile can't be read and who may be anonymous
    package func appearances(
        of users: [[UInt8]], in project: String, within patience: Duration = NameDirectory.patience
    )
        async -> (found: Appearances, doubtful: Set<[UInt8]>)
    {
        var (found, doubtful) = (Appearances(), Set<[UInt8]>())
        for batch in users.chunks(of: NamesQuestion.userCountMax) {
            let missing = addCachedNames(of: batch, in: project, to: &found)
            if missing.isEmpty { continue }
            if let lookup = await attempt(in: project, within: patience, { await self.lookUp(missing, in: project) }) {
                lookup.add(to: &found)
            } else {
                let unknown = addCachedNames(of: missing, in: project, to: &found)
                if usesAnonymity(project) { doubtful.formUnion(unknown) }
            }
        }
        return (found, doubtful)
    }

    /// False only if the cache knows that the project has no anonymous player.
    func mayHaveAnonymous(in project: String) -> Bool {
        withCache(of: project) { _, state, isUsable in !isUsable || state.isUnreachable || state.hasAnonymous } ?? false
    }

    /// Whether a player whose profile can't be read must be treated as anonymous.
    private func usesAnonymity(_ project: String) -> Bool {
        anonymity.contains(project) || cache.withLock { $0.project(project).hasAnonymous }
    }

    /// Call this before making a player anonymous.
    package func prepareAnonymity(in project: String) async throws(ServiceError) {
        if anonymity.contains(project) { return }
        do { try await anonymity.insert(project) } catch {
            throw .unavailable("the project's first anonymous player can't be recorded now", retryAfter: 1)
        }
    }

    /// The registry lacks a project with anonymous players after a partial restore, or if its database lost changes.
    private func repairRegistry(for project: String) {
        if anonymity.contains(project) || isRepairingRegistry.exchange(true, ordering: .relaxed) { return }
        _ = tasks.run {
            try? await self.anonymity.insert(project)
            try? await self.clock.sleep(for: .seconds(1))
            self.isRepairingRegistry.store(false, ordering: .relaxed)
        }
    }

    /// Bypasses the cache.
    func currentProfiles(of users: [[UInt8]], in project: String) async throws(ServiceError) -> Appearances {
        try await service?.currentProfiles(of: users, in: project) ?? [:]
    }

    /// For messages that can't be recalled, so projects that use anonymity bypass the cache. Masks anonymous players.
    package func publicNames(of users: [[UInt8]], in project: String) async throws(ServiceError) -> Names {
        var found = Appearances()
        if !usesAnonymity(project) { found = await appearances(of: users, in: project, within: .seconds(5)).found }
        // That lookup may have found the first one.
        if usesAnonymity(project) { found = try await currentProfiles(of: users, in: project) }
        return found.compactMapValues { ($0.isAnonymous ? .anonymous : $0).name }
    }

    /// For exports, which wait or fail rather than omit names.
    package func withAllNames(_ entries: [Entry], in project: String) async throws(ServiceError) -> [Entry] {
        try await seen(by: nil).withAllNames(entries, in: project)
    }

    /// Call this after changing profiles, so that this node's next read shows them.
    package func invalidate(_ users: [[UInt8]], in project: String, anonymizes: Bool = false) {
        let now = clock.uptime()
        change(project) { $0.invalidate(users, in: project, at: now, anonymizes: anonymizes) }
    }

    /// Runs a call to the project's roster. Returns nil if the roster is known to be unreachable, or doesn't respond in
    /// time. In the latter case the call goes on.
    package func attempt<Value: Sendable>(
        in project: String, within patience: Duration = NameDirectory.patience,
        _ call: @escaping @Sendable () async -> Value?
    ) async
        -> Value?
    {
        guard withCache(of: project, { _, state, _ in state.isUnreachable }) == false else { return nil }
        let (results, sink) = AsyncStream<Value?>.makeStream()
        guard tasks.run({ sink.yield(await call()) }) else { return nil }
        return await withTaskGroup(of: Void.self, returning: Value?.self) { group in
            group.addTask {
                do { try await self.clock.sleep(for: patience) } catch { return }
                self.noteFailure(of: project)
                sink.finish()
            }
            defer { group.cancelAll() }
            for await result in results { return result }
            return nil
        }
    }

    /// The question for the names that the cache lacks. Nil unless the project's other names are current.
    func question(about entries: [Entry], in project: String) -> NamesQuestion? {
        withCache(of: project) { cache, state, isUsable -> NamesQuestion? in
            guard isUsable, !state.isUnreachable, entries.count <= NamesQuestion.userCountMax else { return nil }
            var users: [[UInt8]] = []
            users.reserveCapacity(entries.count)
            for index in entries.indices where cache.appearance(of: entries[index].user, in: state) == nil {
                users.append(entries[index].user)
            }
            return NamesQuestion(project: project, users: users, revision: state.revision)
        } ?? nil
    }

    func learn(_ lookup: NameLookup, from question: NamesQuestion, at time: Duration) {
        change(question.project) { $0.learn(lookup, from: question, at: time) }
        if lookup.hasAnonymous { repairRegistry(for: question.project) }
    }

    private func change(_ project: String, _ body: (inout NameCache) -> Void) {
        cache.withLock { cache in
            let hadNames = cache.project(project).hasNames
            body(&cache)
            if !hadNames, cache.project(project).hasNames { namedProjectCount.wrappingAdd(1, ordering: .releasing) }
        }
    }

    func noteFailure(of project: String) { cache.withLock { $0.noteFailure(of: project, at: clock.uptime()) } }

    /// Returns the users who aren't cached.
    private func addCachedNames(of users: [[UInt8]], in project: String, to found: inout Appearances) -> [[UInt8]] {
        withCache(of: project) { cache, state, isUsable -> [[UInt8]] in
            guard isUsable else { return users }
            var missing: [[UInt8]] = []
            for user in users where state.hasNames {
                if let known = cache.appearance(of: user, in: state) {
                    if known.name != nil || known.details != nil { found[user] = known }
                } else {
                    missing.append(user)
                }
            }
            return missing
        } ?? []
    }

    /// Also starts a revalidation, if one is due. Nil without a service.
    private func withCache<Value: Sendable>(
        of project: String, _ body: (inout NameCache, NameCache.Project, _ isUsable: Bool) -> Value
    ) -> Value? {
        if service == nil { return nil }
        let now = clock.uptime()
        var isDue = false
        let value = cache.withLock { cache -> Value in
            let state = cache.project(project, readAt: now)
            isDue = cache.claimRefresh(of: project, state, at: now)
            return body(&cache, state, state.isUsable(at: now))
        }
        if isDue { _ = tasks.run { _ = await self.lookUp([], in: project) } }
        return value
    }

    /// Nil if it fails.
    private func lookUp(_ users: [[UInt8]], in project: String) async -> NameLookup? {
        guard let service else { return nil }
        let (start, state) = (clock.uptime(), cache.withLock { $0.project(project) })
        let question = NamesQuestion(
            project: project, users: users, revision: state.revision,
            options: ReadOptions(ageMax: state.hasNames ? nil : Self.replicaAgeMax))
        do {
            let answer = try await service.forPlay.answer(question)
            learn(answer.value, from: question, at: start - (answer.age ?? .zero))
            return answer.value
        } catch {
            noteFailure(of: project)
            return nil
        }
    }
}
