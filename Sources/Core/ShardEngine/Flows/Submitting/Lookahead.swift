import Leaderboards
import RankTrees
import ShardModel

/// Looks up the users of a batch in groups, and prefetches their entries: in a large leaderboard, a submission spends
/// most of its time waiting for memory, and within a group these waits overlap.
///
/// Changes only the speed: the slots are the same as those of single look-ups, or unknown.
struct Lookahead {
    private static let groupSize = 32

    let bytes: UnsafeRawBufferPointer
    private var group = 0..<0
    private var slots = InlineArray<32, UInt32>(repeating: MemberTable.noSlot)

    init(in bytes: UnsafeRawBufferPointer) { self.bytes = bytes }

    /// The slot of a submission's user in its leaderboard, if the look-up found one.
    mutating func slot(of index: Int, among submissions: [Submission], in leaderboard: Leaderboard) -> UInt32? {
        if !group.contains(index) { lookUpGroup(from: index, among: submissions, in: leaderboard) }
        let slot = slots[index - group.lowerBound]
        // An unknown user may have been added since then, so the submission looks again.
        return slot == MemberTable.noSlot ? nil : slot
    }

    /// Looks up consecutive submissions to the same leaderboard.
    private mutating func lookUpGroup(from first: Int, among submissions: [Submission], in leaderboard: Leaderboard) {
        let target = submissions[first].leaderboard
        var end = first + 1
        while end < submissions.count, end - first < Self.groupSize,
            submissions[end].leaderboard == target || bytes[submissions[end].leaderboard].hasBytes(of: bytes[target])
        {
            end += 1
        }
        group = first..<end
        slots[0] = MemberTable.noSlot
        guard group.count > 1 else { return }
        let column = leaderboard.rules.first
        withUnsafeTemporaryAllocation(of: Range<Int>.self, capacity: group.count) { names in
            for index in group {
                let user = submissions[index].user
                names[index - first] = Int(user.offset)..<(Int(user.offset) + Int(user.count))
            }
            withUnsafeTemporaryAllocation(of: UInt32.self, capacity: group.count) { found in
                leaderboard.prefetch(
                    bytes, names: UnsafeBufferPointer(names),
                    scores: { column.bits(of: submissions[first + $0].score) }, into: found)
                leaderboard.prefetchPace(of: found)
                for place in found.indices { slots[place] = found[place] }
            }
        }
    }
}

extension Lookahead {
    /// The same for a replay: prefetches for the submissions to a leaderboard that come next in a record. Returns the
    /// offset at which they end.
    static func prefetch(from next: ByteReader, for leaderboard: Leaderboard) -> Int {
        let (types, dimensionCount) = (leaderboard.form.columnTypes, leaderboard.form.definition.dimensions.count)
        var (reader, end, count) = (next, next.offset, 0)
        var names = InlineArray<32, Range<Int>>(repeating: 0..<0)
        var scores = InlineArray<32, UInt64>(repeating: 0)
        var start: UnsafeRawPointer?
        do {
            while count < groupSize, !reader.isAtEnd, try reader.read(UInt8.self) == OperationTag.submitByTime.rawValue
            {
                var number = reader
                guard try number.readVarint() == leaderboard.number else { break }
                let operation = try SubmissionOperation(from: &reader) { _ in types }
                try SubmissionOutcome.skip(in: &reader, columnCount: types.count)
                for _ in 0..<dimensionCount { _ = try reader.readRun() }
                let user = operation.user.baseAddress!
                let offset = user - (start ?? user)
                (names[count], scores[count]) = (offset..<offset + operation.user.count, operation.score[0])
                (start, end, count) = (start ?? user, reader.offset, count + 1)
            }
        } catch {
            // The replay reports it when it gets there.
            return end
        }
        guard count > 1 else { return end }
        let bytes = UnsafeRawBufferPointer(start: start, count: names[count - 1].upperBound)
        withUnsafeTemporaryAllocation(of: UInt32.self, capacity: count) { found in
            names.span.withUnsafeBufferPointer { names in
                leaderboard.prefetch(
                    bytes, names: .init(rebasing: names[..<count]), scores: { scores[$0] }, into: found)
            }
        }
        return end
    }
}

extension Column {
    /// The bits of a submission's first value, or any others if it doesn't match the column's type.
    fileprivate func bits(of score: Score) -> UInt64 {
        score.count > 0 ? bits(of: score.value(0)) ?? 0 : 0
    }
}
