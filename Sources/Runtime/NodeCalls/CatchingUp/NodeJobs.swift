import Leaderboards
import Randomness
package import ShardModel
import Synchronization

/// The background jobs of one node, by the step of a `CatchUp` that waits for them.
///
/// The operator's wait starts their rounds at once. A project's wait only watches rounds that come by themselves.
package final class NodeJobs: PeerHandler {
    /// Returns what is still pending after one round or look. The project is nil for the operator.
    package typealias Attempt = @Sendable (_ project: String?) async throws -> [PendingWork]
    /// Returns the shards that the node owns, or nil unless it serves.
    package typealias Ownership = @Sendable () async -> Set<Int>?

    struct Question: FieldCoded {
        var step: CatchUpStep
        var project: String?
        var milliseconds: Int

        static let layout = ByteLayout(
            Self.init, .caseName(\.step), .optionalText(\.project), .count(\.milliseconds, atMost: 3_600_000))
    }

    struct Report: FieldCoded {
        /// Empty if the node has caught up.
        var pending: [String]
        /// Those that it owned before and after the step.
        var shards: [Int]

        static let layout = ByteLayout(Self.init, .texts(\.pending), .list(\.shards, of: .count(\.self)))
    }

    private struct Job {
        let name: String
        let isAwaited: @Sendable (_ project: String) -> Bool
        let attempt: Attempt
    }

    /// What a wait that is cut off reports.
    private final class Progress: Sendable {
        let pending = Mutex<[String]>([])
    }

    static let operation: PeerOperation = "catch-up-step"
    private static let reportedCountMax = 3
    /// Between two attempts, so that a failing job doesn't hammer its database.
    private static let pauses: ClosedRange<Duration> = .milliseconds(5) ... .milliseconds(500)

    let layout: @Sendable () -> ShardLayout
    private let ownership: Ownership
    let stopping = StopSignal()
    private let jobs = Mutex<[CatchUpStep: [Job]]>([:])
    /// Other nodes' callers count too, and they don't tell when they give up.
    private let waits = ProjectWaits(countMax: 4 * CatchUp.waitCountMax)

    package init(layout: @escaping @Sendable () -> ShardLayout, ownership: @escaping Ownership) {
        (self.layout, self.ownership) = (layout, ownership)
    }

    /// The jobs of a step are awaited in the order in which they were added.
    ///
    /// - Parameter isAwaited: whether a project waits for the job too
    package func add(
        _ name: String, to step: CatchUpStep, for isAwaited: @escaping @Sendable (String) -> Bool = { _ in false },
        attempt: @escaping Attempt
    ) {
        jobs.withLock { $0[step, default: []].append(Job(name: name, isAwaited: isAwaited, attempt: attempt)) }
    }

    package func add(
        _ name: String, _ rounds: JobRounds, to step: CatchUpStep,
        for isAwaited: @escaping @Sendable (String) -> Bool = { _ in false }
    ) {
        add(name, to: step, for: isAwaited) { try await rounds.next(hurrying: $0 == nil, for: $0) }
    }

    /// Ends all waits, now and later, which would otherwise delay the node's stop.
    package func stop() { stopping.raise() }

    package func answer(_ operation: PeerOperation, _ request: [UInt8]) async -> [UInt8]? {
        guard operation == Self.operation else { return nil }
        return await carryOut(request) { (question: Question) throws(ServiceError) in try await perform(question) }
    }

    func perform(_ question: Question) async throws(ServiceError) -> Report {
        if let project = question.project, !waits.begin(project) { throw .overloaded(retryAfter: 1) }
        defer { if let project = question.project { waits.end(project) } }
        guard let before = await ownership() else { throw .unavailable("it doesn't serve", retryAfter: 1) }
        let (progress, time) = (Progress(), Duration.milliseconds(question.milliseconds))
        let own = jobs.withLock { $0[question.step] ?? [] }.filter { question.project.map($0.isAwaited) ?? true }
        if own.isEmpty { return Report(pending: [], shards: before.sorted()) }
        await withTaskGroup(of: Void.self) { group in
            group.addTask {
                do {
                    for job in own { try await self.wait(for: job, question.project, progress) }
                    progress.pending.withLock { $0 = [] }
                } catch {
                    // Cancelled, and `progress` says where.
                }
            }
            group.addTask { try? await Task.sleep(for: time) }
            group.addTask { await self.stopping.wait() }
            await group.next()
            group.cancelAll()
        }
        let after = await ownership() ?? []
        return Report(pending: progress.pending.withLock { $0 }, shards: before.intersection(after).sorted())
    }

    /// A subject has caught up once any round leaves nothing of it, or only what was queued after an earlier round. So a
    /// busy node needn't be idle.
    private func wait(for job: Job, _ project: String?, _ progress: Progress) async throws {
        progress.pending.withLock { $0 = ["\(job.name): its round hasn't ended"] }
        var (subjects, backoff) = (Set<String>?.none, Backoff(Self.pauses))
        var firstSeen: [String: Timestamp] = [:]
        while true {
            var pending = try await job.attempt(project)
            if let project, case let layout = layout() { pending.removeAll { !$0.concerns(project, in: layout) } }
            if !pending.contains(where: \.subject.isEmpty) {
                if let subjects { pending.removeAll { !subjects.contains($0.subject) } }
                pending.removeAll { work in
                    guard let queued = work.queued else { return false }
                    let seen = firstSeen[work.subject] ?? queued.upperBound
                    firstSeen[work.subject] = seen
                    return queued.lowerBound > seen
                }
                if pending.isEmpty { return }
                subjects = Set(pending.map(\.subject))
            }
            let texts = pending.map { "\(job.name): \($0.text)" }.sorted().prefix(Self.reportedCountMax)
            progress.pending.withLock { $0 = Array(texts) }
            try await Task.sleep(for: backoff.next(jitter: 0.5))
        }
    }
}
