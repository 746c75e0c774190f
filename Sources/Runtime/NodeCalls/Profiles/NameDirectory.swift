import Leaderboards
package import ShardModel
import Synchronization

/// Adds players' names to what a node returns, from a cache that it revalidates while a project is being read.
///
/// If the roster doesn't respond in time, readers get the cached names only. Only `withAllNames` can fail.
package final class NameDirectory: Sendable {
    package typealias Names = [[UInt8]: String]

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

    /// - Parameter service: nil for a directory without names, which needn't run
    package init(_ service: (any LeaderboardService)? = nil, clock: any NodeClock = SystemClock()) {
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

    /// - Parameter nameless: kept by the caller between calls for the same project
    package func addCachedNames(to entries: inout [Entry], in project: String, nameless: inout NamelessPeriod?) -> Bool
    {
        if entries.isEmpty { return true }
        if let nameless, nameless.namedProjectCount == namedProjectCount.load(ordering: .acquiring),
            clock.uptime() < nameless.end
        {
            return true
        }
        return withCache(of: project) { cache, state, isUsable in
            guard isUsable else { return state.isUnreachable }
            guard state.hasNames else {
                nameless = NamelessPeriod(
                    end: state.quietUntil, namedProjectCount: namedProjectCount.load(ordering: .relaxed))
                return true
            }
            for index in entries.indices {
                if let name = cache.name(of: entries[index].user, in: state) {
                    entries[index].name = name
                } else if !state.isUnreachable {
                    return false
                }
            }
            return true
        } ?? true
    }

    package func named(_ entries: [Entry], in project: String) async -> [Entry] {
        var entries = entries
        if addCachedNames(to: &entries, in: project) { return entries }
        let names = await names(of: entries.map(\.user), in: project)
        for index in entries.indices { entries[index].name = names[entries[index].user] }
        return entries
    }

    package func named(_ page: Positioned<Page>, in project: String) async -> Positioned<Page> {
        var page = page
        page.value.entries = await named(page.value.entries, in: project)
        return page
    }

    /// The names of those who have one.
    package func names(of users: [[UInt8]], in project: String, within patience: Duration = NameDirectory.patience)
        async -> Names
    {
        var names = Names()
        for batch in users.chunks(of: NamesQuestion.userCountMax) {
            let missing = addCachedNames(of: batch, in: project, to: &names)
            if missing.isEmpty { continue }
            if let lookup = await attempt(in: project, within: patience, { await self.lookUp(missing, in: project) }) {
                for profile in lookup.profiles { names[profile.user] = profile.name }
            } else {
                _ = addCachedNames(of: missing, in: project, to: &names)
            }
        }
        return names
    }

    /// For exports, which wait or fail rather than omit names.
    package func withAllNames(_ entries: [Entry], in project: String) async throws(ServiceError) -> [Entry] {
        guard let names = try await service?.currentNames(of: entries.map(\.user), in: project) else { return entries }
        return entries.map { $0.named(from: names) }
    }

    /// Call this after changing names, so that this node's next read shows them.
    package func invalidate(_ users: [[UInt8]], in project: String) {
        let now = clock.uptime()
        change(project) { $0.invalidate(users, in: project, at: now) }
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
            for index in entries.indices where cache.name(of: entries[index].user, in: state) == nil {
                users.append(entries[index].user)
            }
            return NamesQuestion(project: project, users: users, revision: state.revision)
        } ?? nil
    }

    func learn(_ lookup: NameLookup, from question: NamesQuestion, at time: Duration) {
        change(question.project) { $0.learn(lookup, from: question, at: time) }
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
    private func addCachedNames(of users: [[UInt8]], in project: String, to names: inout Names) -> [[UInt8]] {
        withCache(of: project) { cache, state, isUsable -> [[UInt8]] in
            guard isUsable else { return users }
            var missing: [[UInt8]] = []
            for user in users where state.hasNames {
                if let name = cache.name(of: user, in: state) { names[user] = name } else { missing.append(user) }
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

extension Entry {
    package func named(from names: NameDirectory.Names) -> Entry {
        var entry = self
        entry.name = names[user]
        return entry
    }
}
