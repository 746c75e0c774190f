import Leaderboards
import ShardModel

/// The progress of named uploads, so that a repeated one skips the lines that have counted.
struct Uploads {
    let shard: Shard

    var table: UploadTable {
        get { shard.states.uploads }
        nonmutating _modify { yield &shard.states.uploads }
    }

    /// The attempts that share the lines of a batch.
    struct Attempts {
        fileprivate var all: [UploadAttempt]
        /// For each submission to a moved leaderboard, an index of `all`. The others belong to the first.
        fileprivate var places: [Int: Int] = [:]

        subscript(submission: Int) -> UploadAttempt {
            get { all[places[submission] ?? 0] }
            _modify { yield &all[places[submission] ?? 0] }
        }
    }

    func begin(_ upload: String, _ batch: SubmissionBatch, at indices: [Int], project: String, now: Timestamp)
        -> Attempts
    {
        let own = batch.storedName(ofUpload: upload)
        func attempt(_ prefix: String) -> UploadAttempt {
            // A player's upload may have begun when all uploads of a project shared their names.
            let covered = max(table.line(of: prefix + upload, at: now), table.line(of: prefix + own, at: now))
            return UploadAttempt(name: prefix + own, covered: covered, at: now)
        }
        var attempts = Attempts(all: [attempt("\(project)/")])
        if shard.moves.homes.isEmpty { return attempts }
        let rows = Dictionary(grouping: indices) {
            String(decoding: batch.text(batch.submissions[$0].leaderboard), as: UTF8.self)
        }
        for (id, indices) in rows.sorted(by: { $0.key < $1.key }) {
            let prefix = UploadTable.prefix(ofMoved: LeaderboardKey(project: project, id: id))
            guard table.line(of: prefix, at: now) > 0 || table.line(of: prefix + own, at: now) > 0 else { continue }
            for index in indices { attempts.places[index] = attempts.all.count }
            attempts.all.append(attempt(prefix))
        }
        return attempts
    }

    func finish(_ attempts: Attempts, into record: inout RecordBuilder) {
        for attempt in attempts.all {
            for operation in attempt.operations(for: table) { apply(shard.log(operation, into: &record)) }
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
        set.uploads = table
        set.uploads?.keep(projects: goes)
    }

    /// The line of a moved leaderboard's prefix between `accept` and `admit`.
    private static let acceptedLine: UInt64 = 2

    /// Logs that a moved leaderboard's progress counts. Only the receiver knows whether all its nodes read that.
    func accept(_ parcel: Parcel, into record: inout RecordBuilder) {
        guard let prefix = parcel.movedUploadPrefix, shard.mayWrite(revision: 3) else { return }
        apply(shard.log(UploadOperation(upload: prefix, line: Self.acceptedLine), into: &record))
    }

    func admit(_ unpacked: UnpackedParcel) {
        guard let arrived = unpacked.uploads else { return }
        if let prefix = unpacked.parcel.movedUploadPrefix {
            if table.line(of: prefix, at: shard.time) == Self.acceptedLine { table.add(arrived) }
            return
        }
        // A restore can join the shards of several sections.
        if shard.moves.division == nil { table.add(arrived) } else { table = arrived }
    }

    func dropMoved(by division: Division) { table.keep { shard.keeps($0, after: division) } }

    /// The parent's table replaces this one.
    func removeAll() {}
}

extension Parcel {
    fileprivate var movedUploadPrefix: String? {
        movedUploads.isEmpty ? nil : homes.first.map { UploadTable.prefix(ofMoved: $0.key) }
    }
}
