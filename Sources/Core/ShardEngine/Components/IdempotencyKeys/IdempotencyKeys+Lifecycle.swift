import ShardModel

extension IdempotencyKeys: ShardComponent {
    static var storage: [ComponentStorage] { [.table(RecentRequests.self), .table(ArchivedRequests.self)] }
    static let payer = Payer.allowance

    func handle(_ event: LifecycleEvent, into record: inout RecordBuilder) throws(Refusal) {
        switch event {
        case .purge(let project):
            if archive.projects[project] != nil { changeArchive(.purge(project: project), into: &record) }
            var hasRecent = false
            requests.forEachAnswer { key, _ in if key.starts(with: Array(project.utf8) + [0]) { hasRecent = true } }
            if hasRecent { changeArchive(.purgeRecent(project: project), into: &record) }
        // A retry must not bring an erased score back.
        case .erasure, .selfErasure, .projectErasure: break
        case .creation, .redefinition, .reranking, .deletion, .undeletion, .partialRestore, .closing, .rewrite,
            .retirement,
            .levelClear:
            break
        }
    }

    func mayClose(_: Leaderboard.SeasonSlot, of _: Leaderboard, into _: inout RecordBuilder) -> Bool { true }
    func holds(on _: Prize) -> PrizeHolds { [] }

    func export(_ user: [UInt8], from leaderboard: Leaderboard, to data: inout PlayerData) {}
}

struct RecentRequests: ManifestTable {
    let shard: Shard
    var section: ManifestSection { .recentRequests }
    var isEmpty: Bool { shard.idempotencyKeys.requests.count == 0 }

    func write(to writer: inout ByteWriter, forHash: Bool) { shard.idempotencyKeys.requests.write(to: &writer) }

    func read(from reader: inout ByteReader, of manifest: ShardManifest) throws(ByteReader.Problem) {
        try shard.idempotencyKeys.requests.read(from: &reader)
    }

    func dropMoved(by division: Division) {}

    func removeAll() {
        shard.idempotencyKeys.requests = RequestTable(
            horizon: shard.settings.requestHorizon, countMax: shard.settings.requestCountMax)
    }
}

struct ArchivedRequests: ManifestTable {
    let shard: Shard
    var section: ManifestSection { .requestArchive }
    var isEmpty: Bool { !shard.idempotencyKeys.archive.isInUse }

    func write(to writer: inout ByteWriter, forHash: Bool) {
        shard.idempotencyKeys.archive.write(to: &writer, withRuns: !forHash)
    }

    func read(from reader: inout ByteReader, of manifest: ShardManifest) throws(ByteReader.Problem) {
        if manifest.version > section.version, reader.isAtEnd { return }
        try shard.idempotencyKeys.archive.read(
            from: &reader, serials: manifest.requestSerials, horizon: shard.settings.requestHorizon)
    }

    func dropMoved(by division: Division) {
        for account in shard.usage.sorted where !shard.keeps(account.project, after: division) {
            shard.idempotencyKeys.apply(.purge(project: account.project))
        }
    }

    func removeAll() {
        shard.checkpoints.pendingRetirements += StoredPiece.requests(shard.idempotencyKeys.archive.serials)
        shard.states.idempotencyKeys.archive = RequestArchive()
    }
}
