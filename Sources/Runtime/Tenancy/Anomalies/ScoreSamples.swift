internal import Leaderboards
internal import Admission
package import ControlPlane
internal import Synchronization

/// A leaderboard with watched scores.
package struct ScoredLeaderboard: Hashable, Sendable {
    package var project: ProjectID
    package var id: String

    package init(project: ProjectID, id: String) {
        self.project = project
        self.id = id
    }
}

/// A sample of the scores that each leaderboard got in this interval.
///
/// Split by leaderboard, so that concurrent submits seldom wait for each other, and then only for a few nanoseconds.
package final class ScoreSamples: Sendable {
    /// The maximum of leaderboards with a sample, with about 700 bytes for each. Others have none in this interval.
    package static let leaderboardCountMax = 10_000

    private final class Part: Sendable {
        /// By a secret 64-bit hash of project and id, so that a look-up needs no string.
        let samples = Mutex<[Int: (leaderboard: ScoredLeaderboard, sample: ScoreSample)]>([:])
        /// Locked after `samples`.
        let counts = Mutex<[ProjectID: Int]>([:])

        func admits(_ project: ProjectID, free: Int) -> Bool {
            counts.withLock { counts in
                guard FairShare<ProjectID>.admits(held: counts[project] ?? 0, free: free, factor: 4) else {
                    return false
                }
                counts[project, default: 0] += 1
                return true
            }
        }
    }

    private static let partCount = 16
    private let parts = (0..<partCount).map { _ in Part() }
    private let countMax: Int

    package init(leaderboardCountMax: Int = ScoreSamples.leaderboardCountMax) {
        countMax = max(1, leaderboardCountMax / Self.partCount)
    }

    package func add(_ scores: [Double], to leaderboard: ScoredLeaderboard) {
        leaderboard.id.withBytes { add(scores, to: $0, of: leaderboard.project) }
    }

    package func add(_ score: Double, to id: UnsafeRawBufferPointer, of project: ProjectID) {
        add(CollectionOfOne(score), to: id, of: project)
    }

    private func add(_ scores: some Collection<Double>, to id: UnsafeRawBufferPointer, of project: ProjectID) {
        if scores.isEmpty { return }
        var hasher = Hasher()
        hasher.combine(project.text)
        hasher.combine(bytes: id)
        let hash = hasher.finalize()
        let part = parts[hash & (Self.partCount - 1)]
        part.samples.withLock { samples in
            var index = samples.index(forKey: hash)
            if index == nil, part.admits(project, free: countMax - samples.count) {
                samples[hash] = (
                    ScoredLeaderboard(project: project, id: String(decoding: id, as: UTF8.self)), ScoreSample()
                )
                index = samples.index(forKey: hash)
            }
            guard let index else { return }
            for score in scores { samples.values[index].sample.add(score) }
        }
    }

    func take() -> [ScoredLeaderboard: ScoreSample] {
        for part in parts { part.counts.withLock { $0 = [:] } }
        let all = parts.flatMap { part in part.samples.withLock { exchange(&$0, with: [:]) }.values }
        return Dictionary(all.map { ($0.leaderboard, $0.sample) }) { $1 }
    }
}
