internal import Leaderboards
internal import ShardModel
internal import StoragePorts

// Compares the shared log with `ShardMarks`.
extension ShardRecovery {
    /// A random replica answers each survey, and may be behind.
    private static let surveyCountMax = 4

    /// Postpones a recovery from a log that lacks the mark. The keeper finds out whether a replica was only behind.
    func require(_ mark: ShardPoint?, of id: ShardID, before end: LogTail?) async throws(RecoveryError) {
        guard let mark, let reason = try await contradiction(of: mark, id, before: end) else { return }
        environment.ownership?.marks?.requestCheck(of: [id])
        throw .interrupted(reason)
    }

    /// The shards of one log that contradict their marks, with the reasons. Throws while the log has no leader.
    func contradictions(among ids: [ShardID]) async throws -> [ShardID: String] {
        guard let ownership = environment.ownership else { return [:] }
        let marks = ids.compactMap { id in ownership.mark(of: id).map { (id: id, point: $0) } }
        guard let log = marks.first.map({ ownership.log(of: $0.id) }) else { return [:] }
        _ = try await log.fill()
        var (ends, unreadable) = ([ShardID: LogTail](), Set<ShardID>())
        for _ in 0..<Self.surveyCountMax {
            let behind = marks.filter { ends[$0.id]?.number ?? 0 < $0.point.number }.map(\.id)
            if behind.isEmpty { break }
            let survey = try await log.survey(behind, from: .start)
            ends.merge(survey.tails) { $1.position > $0.position ? $1 : $0 }
            unreadable.formUnion(survey.problems.keys)
        }
        var found: [ShardID: String] = [:]
        for (id, mark) in marks where !unreadable.contains(id) {
            do throws(RecoveryError) { found[id] = try await contradiction(of: mark, id, before: ends[id]) } catch {
                // The shard's followers report records of newer versions.
                guard case .newer = error else { throw error }
            }
        }
        return found
    }

    private func contradiction(of mark: ShardPoint, _ id: ShardID, before end: LogTail?) async throws(RecoveryError)
        -> String?
    {
        guard let end else { return "the log is empty, and record \(mark.number) was seen" }
        if end.number < mark.number {
            return "the log ends with record \(end.number), and record \(mark.number) was seen"
        }
        let difference = "the log's record \(mark.number) isn't the one that was seen"
        if end.number == mark.number { return end.hash == mark.hash ? nil : difference }
        switch try await fit(mark, of: id, before: end) {
        case .fits: return nil
        case .contradicts: return difference
        // Another cluster's log may have that number at an earlier position.
        case .tooOld:
            let found = try await firstEntry(of: id, from: .start, numberMin: mark.number, before: end)
            return found?.record.number == mark.number && found?.hash != mark.hash ? difference : nil
        }
    }
}
