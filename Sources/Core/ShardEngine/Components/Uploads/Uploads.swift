import Leaderboards
import ShardModel

/// The progress of named uploads, so that a repeated one skips the lines that have counted.
struct Uploads {
    let shard: Shard

    var table: UploadTable {
        get { shard.states.uploads }
        nonmutating _modify { yield &shard.states.uploads }
    }

    func begin(_ upload: String, _ batch: SubmissionBatch, project: String, at now: Timestamp) -> UploadAttempt {
        // A player's upload may have begun when all uploads of a project shared their names.
        let (shared, own) = ("\(project)/\(upload)", "\(project)/\(batch.storedName(ofUpload: upload))")
        let covered = max(table.line(of: shared, at: now), table.line(of: own, at: now))
        return UploadAttempt(name: own, covered: covered, at: now)
    }

    func finish(_ attempt: UploadAttempt, into record: inout RecordBuilder) {
        for operation in attempt.operations(for: table) {
            shard.begin(.advanceUpload, in: &record)
            operation.write(to: &record.writer)
            apply(operation)
        }
    }

    func apply(_ operation: UploadOperation) {
        table.advance(operation.upload, to: operation.line, at: shard.time)
        shard.isDirty = true
    }
}
