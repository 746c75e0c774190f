internal import ClusterTopology
internal import Leaderboards
import NodeCalls
internal import ShardModel
internal import StoragePorts

// The part of a survey that reads the log of a damaged shard.
extension Node {
    /// Adds what the log shows, and whether the shard can be made again up to its end.
    ///
    /// - Parameters:
    ///   - checkpoints: all known checkpoints, the newest first
    ///   - removed: nodes that an operator has removed
    func surveyLog(
        _ survey: inout LossSurvey, _ checkpoints: [ShardPoint], removed: Set<UInt64>
    ) async {
        guard let ownership = environment.ownership else { return }
        let (id, log) = (survey.shard, ownership.log(of: survey.shard))
        survey.take(await log.condition())
        if let note = cluster?.membership.view().notes[id] {
            survey.witnesses.append(.init(.gossip, number: note.point.number, epoch: note.point.epoch))
            if let owner = note.owner?.number { survey.expect(owner, isRemoved: removed.contains(owner)) }
        }
        let losses = ownership.losses(of: id)
        survey.witnesses.removeAll { losses.voids(number: $0.number, epoch: $0.epoch) }
        do throws(ReadError) {
            survey.end = try await log.visibleTail(of: id)
        } catch {
            let problem = "The end of the log can't be read: \(error)."
            if case .corrupted = error { survey.note(damage: problem) } else { survey.problems.append(problem) }
            return
        }
        guard let end = survey.end else {
            survey.note(damage: "The log has no record of the shard: there is nothing to resume from.")
            return
        }
        survey.expect(end.node, isRemoved: removed.contains(end.node))
        if losses.voids(number: end.number, epoch: end.epoch) {
            survey.problems.append(
                "The log contains records that were declared lost: it ends with record \(end.number).")
            return
        }
        do throws(RecoveryError) {
            guard let basis = try await basis(of: id, checkpoints, before: end) else {
                survey.note(
                    damage:
                        "The shard can't be rebuilt up to record \(end.number), where its log ends: its first records were truncated, and no node has a matching checkpoint."
                )
                return
            }
            survey.basis = basis?.number ?? 0
            try await read(id, from: basis, through: end)
        } catch {
            let problem = "The log can't be read up to its end, record \(end.number): \(error)"
            if case .interrupted = error { survey.problems.append(problem) } else { survey.note(damage: problem) }
        }
    }

    /// The newest checkpoint that the log continues. The inner nil stands for the log alone, the outer one for neither.
    private func basis(
        of id: ShardID, _ checkpoints: [ShardPoint], before end: LogTail
    ) async throws(RecoveryError) -> ShardPoint?? {
        let recovery = ShardRecovery(environment: environment)
        for record in checkpoints where record.number <= end.number {
            if try await recovery.fit(record, of: id, before: end) == .fits { return .some(record) }
        }
        if try await recovery.fit(nil, of: id, before: end) == .fits { return .some(nil) }
        // To `fit`, an unreadable record looks like a truncated one. The report must tell them apart.
        let start = min(checkpoints.first { $0.number <= end.number }?.position ?? .start, end.position)
        do throws(ReadError) {
            var iterator = try await environment.ownership!.records(of: id, from: start, through: end.position)
            _ = try await iterator.next()
        } catch {
            if case .corrupted = error { throw RecoveryError(error) }
        }
        return nil
    }

    private func read(
        _ id: ShardID, from basis: ShardPoint?, through end: LogTail
    ) async throws(RecoveryError) {
        var tail = (number: basis?.number ?? 0, hash: basis?.hash ?? .zero)
        guard tail.number < end.number else { return }
        let from = basis.map { LogPosition($0.position.value + 1) } ?? .start
        do throws(ReadError) {
            var iterator = try await environment.ownership!.records(of: id, from: from, through: end.position)
            while let batch = try await iterator.next() {
                for entry in batch {
                    guard entry.record.number == tail.number + 1, entry.record.previousHash == tail.hash else {
                        throw .corrupted(
                            at: entry.position, "record \(entry.record.number) does not follow record \(tail.number)")
                    }
                    tail = (entry.record.number, entry.hash)
                }
            }
        } catch {
            throw RecoveryError(error)
        }
        guard tail.number == end.number, tail.hash == end.hash else {
            throw .gap(id, "it was read up to record \(tail.number)")
        }
    }
}
