import Leaderboards
import RankTrees
import ShardModel

/// Looks up the users of a batch in groups, and prefetches their entries: in a large leaderboard, a submission spends
/// most of its time waiting for memory, and within a group these waits overlap.
///
/// Changes only the speed: the slots are the same as those of single look-ups, or unknown.
struct Lookahead {
    private static let groupSize = 32

    private let batch: SubmissionBatch
    private let bytes: UnsafeRawBufferPointer
    private let project: String
    private let time: Timestamp
    private var group = 0..<0
    private var slots: [UInt32] = []

    init(_ batch: SubmissionBatch, in bytes: UnsafeRawBufferPointer, project: String, at time: Timestamp) {
        self.batch = batch
        self.bytes = bytes
        self.project = project
        self.time = time
    }

    /// The slot of a submission's user, if the look-up found one.
    mutating func slot(of index: Int, in shard: Shard) -> UInt32? {
        if !group.contains(index) { lookUpGroup(from: index, in: shard) }
        let slot = slots[index - group.lowerBound]
        // An unknown user may have been added since then, so the submission looks again.
        return slot == MemberTable.noSlot ? nil : slot
    }

    /// Looks up consecutive submissions to the same leaderboard.
    private mutating func lookUpGroup(from first: Int, in shard: Shard) {
        let submissions = batch.submissions
        let target = submissions[first].leaderboard
        var end = first + 1
        while end < submissions.count, end - first < Self.groupSize,
            submissions[end].leaderboard == target || bytes[submissions[end].leaderboard].elementsEqual(bytes[target])
        {
            end += 1
        }
        group = first..<end
        slots = [UInt32](repeating: MemberTable.noSlot, count: group.count)
        guard group.count > 1,
            let leaderboard = try? shard.target(bytes[target], project: project, at: time)
        else { return }
        let column = leaderboard.rules.first
        withUnsafeTemporaryAllocation(of: Range<Int>.self, capacity: group.count) { names in
            for index in group {
                let user = submissions[index].user
                names[index - first] = Int(user.offset)..<(Int(user.offset) + Int(user.count))
            }
            slots.withUnsafeMutableBufferPointer { slots in
                leaderboard.prefetch(
                    bytes, names: UnsafeBufferPointer(names),
                    scores: { column.bits(of: submissions[first + $0].score) }, into: slots)
            }
        }
    }
}

extension Column {
    /// The bits of a submission's first value, or any others if it doesn't match the column's type.
    fileprivate func bits(of score: Score) -> UInt64 {
        score.count > 0 ? bits(of: score.value(0)) ?? 0 : 0
    }
}
