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
            apply(shard.log(operation, into: &record))
        }
    }

    func apply(_ operation: UploadOperation) {
        table.advance(operation.upload, to: operation.line, at: shard.time)
        shard.isDirty = true
    }
}

extension Uploads: ShardComponent {
    static var storage: [ComponentStorage] { [.table(Uploads.self)] }
    static let payer = Payer.operator

    func handle(_ event: LifecycleEvent, into record: inout RecordBuilder) {
        switch event {
        case .creation, .redefinition, .reranking, .deletion, .undeletion, .partialRestore, .erasure, .selfErasure,
            .projectErasure, .purge:
            break
        }
    }

    func export(_ user: [UInt8], from leaderboard: Leaderboard, to data: inout PlayerData) {}
}

extension Uploads: ManifestTable {
    var section: ManifestSection { .uploads }
    var isEmpty: Bool { table.count == 0 }

    func write(to writer: inout ByteWriter, forHash: Bool) { table.write(to: &writer) }

    func read(from reader: inout ByteReader, of manifest: ShardManifest) throws(ByteReader.Problem) {
        try table.read(from: &reader)
    }

    func pack(into set: inout MigrationSet, projects goes: (String) -> Bool, keys destination: (LeaderboardKey) -> Int?)
    {
        var writer = ByteWriter()
        var leaving = table
        leaving.keep(projects: goes)
        leaving.write(to: &writer)
        set.uploads = writer.bytes
    }

    func admit(_ unpacked: UnpackedParcel) {
        guard let arrived = unpacked.uploads else { return }
        // A restore can join the shards of several sections.
        if shard.moves.division == nil { table.add(arrived) } else { table = arrived }
    }

    func dropMoved(by division: Division) { table.keep { shard.keeps($0, after: division) } }

    /// The parent's table replaces this one.
    func removeAll() {}
}
