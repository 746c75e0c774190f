import Leaderboards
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
            .levelClear:
            break
        }
    }

    func mayClose(_: Leaderboard.SeasonSlot, of _: Leaderboard, into _: inout RecordBuilder) -> Bool { true }
    func holds(on _: Prize) -> PrizeHolds { [] }

    func export(_ user: [UInt8], from leaderboard: Leaderboard, to data: inout PlayerData) {}
}

private struct RecentRequests: ManifestTable {
    let shard: Shard
    var section: ManifestSection { .recentRequests }
    var isEmpty: Bool { shard.idempotencyKeys.requests.count == 0 }

    func write(to writer: inout ByteWriter, forHash: Bool) { shard.idempotencyKeys.requests.write(to: &writer) }

    func read(from reader: inout ByteReader, of manifest: ShardManifest) throws(ByteReader.Problem) {
        try shard.idempotencyKeys.requests.read(from: &reader)
    }

    func pack(into set: inout MigrationSet, projects goes: (String) -> Bool, keys destination: (LeaderboardKey) -> Int?)
    {
        let destinations = set.destinations
        shard.idempotencyKeys.requests.forEachAnswer { name, answer in
            guard let child = destinations[answer.leaderboard]?.first,
                let key = shard.leaderboards[answer.leaderboard]?.key
            else { return }
            set.shares[child, default: Parcel()].requests.append(Parcel.Request(name: name, key: key, answer: answer))
        }
    }

    func admit(_ unpacked: UnpackedParcel) {
        for var request in unpacked.parcel.requests {
            guard let number = shard.numbers[request.key] else { continue }
            request.answer.leaderboard = number
            shard.idempotencyKeys.requests.remember(request.answer, for: request.name, at: request.answer.time)
        }
    }

    func dropMoved(by division: Division) {}

    func removeAll() {
        shard.idempotencyKeys.requests = RequestTable(
            horizon: shard.settings.requestHorizon, countMax: shard.settings.requestCountMax)
    }
}

private struct ArchivedRequests: ManifestTable {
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

    func pack(into set: inout MigrationSet, projects goes: (String) -> Bool, keys destination: (LeaderboardKey) -> Int?)
    {
        set.shipments = shard.idempotencyKeys.shipments(by: destination)
        set.archiveByteCountMax = shard.idempotencyKeys.archive.byteCountMax
    }

    func admit(_ unpacked: UnpackedParcel) {
        for arrived in unpacked.parcel.arrivedRequests { shard.idempotencyKeys.admit(arrived) }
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
