internal import Leaderboards
package import ShardModel

// Removes the leaderboards, Redis keys and bans of a deleted project, a batch at a time. Its counters stay for billing.
extension Shard {
    private static let purgedLeaderboardCountMax = 256
    private static let purgedByteCountMax = 16 << 20

    /// The pieces to load for the next call of `purge`.
    package func missing(toPurge project: String) -> [MissingPiece] {
        nextPurged(of: project).compactMap(missing(numbered:))
    }

    /// Removes the next batch. Returns true if there was nothing left to remove.
    package func purge(_ project: String, into record: inout RecordBuilder) throws(Refusal) -> Bool {
        // The copy on its way to another region would survive.
        if moves.leaving.contains(where: { $0.key.project == project }) { throw .objection(.busy) }
        let batch = nextPurged(of: project)
        for number in batch {
            guard case .resident? = leaderboards[number] else { break }
            discard(number, into: &record)
        }
        guard batch.isEmpty else { return false }
        let count = record.operationCount
        try propose(.purge(project: project), into: &record)
        dropKeyAccounts(of: project, beyond: 0, into: &record)
        return record.operationCount == count
    }

    /// Levels and drafts come first, so that none outlives its leaderboard.
    private func nextPurged(of project: String) -> [UInt32] {
        var candidates = leaderboards.compactMap { $1.key.project == project && !$1.kind.policy.isListed ? $0 : nil }
            .sorted()
        numbers.forEach(of: project, from: .behind(id: nil)) { _, number in
            candidates.append(number)
            return candidates.count < Self.purgedLeaderboardCountMax
        }
        var (batch, byteCount) = ([UInt32](), 0)
        for number in candidates.prefix(Self.purgedLeaderboardCountMax) where byteCount < Self.purgedByteCountMax {
            batch.append(number)
            byteCount += leaderboards[number]!.storedBytes
        }
        return batch
    }
}
