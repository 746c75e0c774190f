import ShardModel

extension Adoptions: ShardComponent {
    static var storage: [ComponentStorage] { [.table(Adoptions.self), .memory] }
    static let payer = Payer.allowance

    func handle(_ event: LifecycleEvent, into record: inout RecordBuilder) {
        switch event {
        case .projectErasure(let erasure):
            // The erasure's own operation removes the player's cases.
            let (user, keys) = (
                erasure.user, erasure.isByPlayer ? keysWithCase(of: erasure.user, in: erasure.project) : []
            )
            for key in keys where playerCase(of: user, in: key).hides {
                let player = playerCase(of: user, in: key).withBansForReviews
                erasure.afterwards.append { record in
                    guard hasRoomForEvents(in: record) else { return }
                    carryOut(.moderate(key, player), into: &record)
                }
            }
        case .purge(let project):
            if shard.usage[project]?.adoptions.isEmpty == false { carryOut(.purge(project: project), into: &record) }
        case .creation, .redefinition, .reranking, .deletion, .undeletion, .partialRestore, .erasure, .selfErasure,
            .closing, .rewrite, .retirement, .levelClear:
            break
        }
    }

    func mayClose(_: Leaderboard.SeasonSlot, of _: Leaderboard, into _: inout RecordBuilder) -> Bool { true }
    func holds(on _: Prize) -> PrizeHolds { [] }

    func export(_ user: [UInt8], from leaderboard: Leaderboard, to data: inout PlayerData) {
        if leaderboard.isPlainSet { data.isHidden = playerCase(of: user, in: leaderboard.key).hides }
    }
}

extension Adoptions: ManifestTable {
    var section: ManifestSection { .adoptions }
    var isEmpty: Bool { shard.usage.all.allSatisfy(\.adoptions.isEmpty) }

    func write(to writer: inout ByteWriter, forHash: Bool) { shard.usage.adoptionOperations.write(to: &writer) }

    func read(from reader: inout ByteReader, of manifest: ShardManifest) throws(ByteReader.Problem) {
        for operation in try [AdoptionOperation](from: &reader) {
            shard.usage.account(of: operation.project).adoptions.apply(operation)
        }
    }

    func dropMoved(by division: Division) {
        forgetCases { !shard.keeps($0, after: division) }
        for account in shard.usage.sorted where !shard.keeps(account.project, after: division) {
            account.replaceAdoptions(ProjectAdoptions())
        }
    }

    func removeAll() {
        for account in shard.usage.all { account.replaceAdoptions(ProjectAdoptions()) }
    }
}
