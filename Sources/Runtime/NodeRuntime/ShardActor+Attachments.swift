import Leaderboards
import Logging
import NodeCalls
import ShardEngine
import ShardModel

extension ShardActor {
    /// Enters a score with an attachment, which may take several records.
    func submitWithAttachment(_ batch: SubmissionBatch, project: String, _ place: ShardPlace)
        async throws(ServiceError) -> Positioned<[SubmissionOutcome]>
    {
        let (upload, indices) = (nextSeed(), [0])
        try await turn(of: project, cost: 1 + batch.bytes.count / 4096)
        while true {
            try await awaitRoom(for: project, .init(cost: 1 + min(batch.bytes.count, bulkBytesMax) / 64))
            await outlastAnnouncement(of: project)
            try admitWrite()
            try admitWaiter(of: project)
            let missing = shard.submitter.missing(toAttach: batch, project: project)
            guard missing.isEmpty else {
                try await load(missing)
                continue
            }
            try expect(place, of: project) { batch.names(in: project, at: indices, $0) }
            let done: Positioned<(outcome: SubmissionOutcome?, isPutOff: Bool)> = try await write(
                "submit attachment", project: project
            ) { shard, record in
                let outcome = shard.submitter.submitWithAttachment(
                    batch, project: project, upload: upload, into: &record)
                return (outcome, record.isPutOff)
            }
            if let outcome = done.value.outcome { return Positioned([outcome], at: done.position) }
            if done.value.isPutOff { try await awaitNextRecord() }
        }
    }

    /// Adds the bytes to an answer that is an attachment on disk.
    func readingAttachment<Value: Sendable>(of answer: Positioned<Value>) async throws(ServiceError) -> Positioned<
        Value
    > {
        guard let found = answer.value as? EntryAttachment, found.piece != nil else { return answer }
        let loader = environment.loader(of: id)
        let complete: EntryAttachment
        do throws(PieceTrouble) {
            complete = try await onThread { () throws(LoadError) in try loader.completing(found) }
        } catch {
            guard case .damaged(let damage) = error else { throw .stopping }
            environment.logger.error("an attachment of shard \(id) can't be read: \(damage)")
            // Checkpoints may have removed it since it was found.
            if case .missing = damage { throw .unavailable("the attachment can't be read now", retryAfter: 1) }
            throw .corrupted("an attachment of shard \(id) is damaged")
        }
        guard let value = complete as? Value else { preconditionFailure("the answer is an attachment") }
        var result = answer
        result.value = value
        return result
    }
}
