import Leaderboards
package import ShardModel

extension Shard {
    /// The pieces to load for a batch of submissions.
    package func missing(for batch: SubmissionBatch, from first: Int = 0, project: String) -> [MissingPiece] {
        missing(for: batch, among: first..<batch.count, project: project)
    }

    /// Not generic, because other modules couldn't specialise it.
    package func missing(for batch: SubmissionBatch, at indices: [Int], project: String) -> [MissingPiece] {
        missing(for: batch, among: indices, project: project)
    }

    private func missing(for batch: SubmissionBatch, among indices: some Collection<Int>, project: String)
        -> [MissingPiece]
    {
        let stored = hasStored ? missingLeaderboards(for: batch, at: indices, project: project) : []
        let missing =
            stored.isEmpty && mayHaveNotes ? missingByNotes(for: batch, at: indices, project: project) : stored
        return missing.isEmpty && idempotencyKeys.archive.isInUse
            ? idempotencyKeys.missingRequests(for: batch, at: indices, project: project) : missing
    }

    private func missingByNotes(for batch: SubmissionBatch, at indices: some Sequence<Int>, project: String)
        -> [MissingPiece]
    {
        batch.bytes.withUnsafeBytes { bytes in
            for index in indices {
                let submission = batch.submissions[index]
                guard let leaderboard = try? target(bytes[submission.leaderboard], project: project, at: time),
                    leaderboard.hasNotes
                else { continue }
                if hasStored, case let levels = reviews.missingForRules(of: leaderboard), !levels.isEmpty {
                    return levels
                }
                let user = bytes[submission.user]
                if leaderboard.isHeld(user) { return [.hold(leaderboard: leaderboard.number, user: Array(user))] }
                if let season = leaderboard.missingLastSeason(of: user) { return [season] }
            }
            return []
        }
    }

    private func missingLeaderboards(for batch: SubmissionBatch, at indices: some Sequence<Int>, project: String)
        -> [MissingPiece]
    {
        var (missing, seen) = ([MissingPiece](), Set<MissingPiece>())
        var last = Submission.Slice.absent
        var crowded = Set<UInt32>()
        for index in indices {
            let slice = batch.submissions[index].leaderboard
            let attributes = batch.submissions[index].attributes
            let known = batch.bytes.withUnsafeBytes { recent.find($0[slice], project: project) }
            if let known, !known.form.hasLevels { continue }
            if !attributes.isEmpty {
                let key = LeaderboardKey(project: project, id: batch.string(slice))
                let isSet = batch.terms(of: batch.submissions[index]).override == .set
                let levels = missingLevels(of: key, for: Array(batch.text(attributes)), isSet: isSet, &crowded)
                for piece in levels where seen.insert(piece).inserted { missing.append(piece) }
            }
            if slice == last { continue }
            last = slice
            let key = LeaderboardKey(project: project, id: batch.string(slice))
            if let piece = missingWhole(key), seen.insert(piece).inserted { missing.append(piece) }
        }
        return missing
    }

    /// - Parameter crowded: the leaderboards whose levels have all been listed
    private func missingLevels(
        of key: LeaderboardKey, for attributes: [UInt8], isSet: Bool, _ crowded: inout Set<UInt32>
    )
        -> [MissingPiece]
    {
        guard let leaderboard = inMemory(key), !leaderboard.definition.runDimensions.isEmpty else { return [] }
        if isSet || attributes.withUnsafeBytes({ dimensionValues.isCrowded(leaderboard, for: $0) }) {
            return crowded.insert(leaderboard.number).inserted ? missingLevels(of: leaderboard) : []
        }
        return attributes.withUnsafeBytes { missingLevels(of: leaderboard, for: $0) }
    }
}
