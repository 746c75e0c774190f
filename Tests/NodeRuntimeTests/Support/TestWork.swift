import Leaderboards
import ShardModel
import NodeCalls
import ShardEngine
import Synchronization
import TestSupport

@testable import NodeRuntime

/// Work on plain sets that remembers what became of it.
final class TestWork: ShardWork {
    enum Kind {
        case enter(String, score: Double = 1)
        case enterMany(Int)
        case count
        case hold(UInt64)
        case release(UInt64)
    }

    private struct State {
        var runCount = 0
        var ends: [Result<Void, ServiceError>] = []
        var count: Int?
        var watchers: [Waiter] = []
    }

    let key: LeaderboardKey
    let cost: Int
    let pipelinedCount: Int
    var refusableByteCount: Int { pipelinedCount > 0 ? 0 : 64 }
    let ageMax: Duration?
    private let kind: Kind
    private let whenRun: @Sendable () -> Void
    private let whenEnded: @Sendable () -> Void
    private let state = Mutex(State())

    /// - Parameters:
    ///   - whenRun: called where it is carried out
    ///   - whenEnded: called with its answer, on the shard's event loop
    init(
        _ kind: Kind, _ key: LeaderboardKey = .a, cost: Int = 1, pipelinedCount: Int = 0, ageMax: Duration? = nil,
        whenRun: @escaping @Sendable () -> Void = {}, whenEnded: @escaping @Sendable () -> Void = {}
    ) {
        self.kind = kind
        self.key = key
        self.cost = cost
        self.pipelinedCount = pipelinedCount
        self.ageMax = ageMax
        self.whenRun = whenRun
        self.whenEnded = whenEnded
    }

    // MARK: What became of it

    /// How often it was carried out, and finished.
    var runCount: Int { state.withLock { $0.runCount } }
    var endCount: Int { state.withLock { $0.ends.count } }
    /// What it counted.
    var count: Int? { state.withLock { $0.count } }

    /// Waits for its end. Nil if all went well.
    func end() async -> ServiceError? {
        await untilResumed { waiter in
            let isOver = state.withLock { state in
                if !state.ends.isEmpty { return true }
                state.watchers.append(waiter)
                return false
            }
            if isOver { waiter.resume() }
        }
        return state.withLock { state in
            switch state.ends.first {
            case .success: nil
            case .failure(let error): error
            case nil: .unavailable("the test was cancelled", retryAfter: 1)
            }
        }
    }

    // MARK: ShardWork

    var project: String { key.project }
    var isChanging: Bool { if case .count = kind { false } else { true } }

    var endsHoldersWait: Bool { if case .release = kind { true } else { false } }

    var holder: UInt64? {
        switch kind {
        case .hold(let holder), .release(let holder): holder
        default: nil
        }
    }

    func touches(_ isMeant: (LeaderboardKey) -> Bool) -> Bool {
        if case .release = kind { false } else { isMeant(key) }
    }
    func missing(in shard: Shard) -> [MissingPiece] { shard.missing(for: key) }

    func run(_ step: ShardStep, into record: inout RecordBuilder) {
        state.withLock { $0.runCount += 1 }
        whenRun()
        var set = step.shard.sortedSet(key, at: record.time)
        switch kind {
        case .enter(let member, let score): enter(member, score, &set, step, &record)
        case .enterMany(let count):
            for number in 0..<count { enter("member-\(number)", Double(number), &set, step, &record) }
        case .hold(let holder): step.shard.holds.take([key], for: holder)
        case .release(let holder): step.shard.holds.release([key], of: holder)
        case .count:
            let count = set?.count
            state.withLock { $0.count = count }
        }
    }

    private func enter(
        _ member: String, _ score: Double, _ set: inout SortedSet?, _ step: ShardStep, _ record: inout RecordBuilder
    ) {
        Array(member.utf8).withUnsafeBytes { bytes in
            _ = try? step.shard.set(bytes, to: score, in: &set, of: key, seed: step.seed, into: &record)
        }
    }

    func finish(_ result: Result<LogPosition, ServiceError>) {
        let watchers = state.withLock { state in
            state.ends.append(result.map { _ in () })
            defer { state.watchers = [] }
            return state.watchers
        }
        for watcher in watchers { watcher.resume() }
        whenEnded()
    }
}

extension Node {
    /// Hands work over.
    func start(_ work: TestWork) -> TestWork {
        enqueue(work, at: place(of: work.key))
        return work
    }

    func start(_ kind: TestWork.Kind, _ key: LeaderboardKey = .a) -> TestWork { start(TestWork(kind, key)) }

    /// Waits until the shard has looked at everything that was handed over before.
    func catchUp(_ key: LeaderboardKey = .a) async throws { _ = try await table(key, relaxed: true, orNone: true) }

    /// As `table`, of a leaderboard that need not be there.
    private func table(_ key: LeaderboardKey, relaxed: Bool, orNone: Bool) async throws -> String? {
        do {
            return try await table(key, relaxed: relaxed)
        } catch ServiceError.refused(.unknownLeaderboard) {
            return nil
        }
    }
}
