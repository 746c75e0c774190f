import Leaderboards
import ShardModel
import Testing

@testable import ShardEngine

enum LifecycleOperation: CaseIterable {
    /// A restart without a new checkpoint.
    case replay
    /// A checkpoint and a restart.
    case recovery
    case eviction, split
    /// Of leaderboards and sorted sets, to another region.
    case move
    case deletion
    /// Brings back the first copy of the leaderboard. This and the next two delete the served copy.
    case undeletion
    case recreation, restore, reranking, erasure, selfErasure, export, purge
    /// Ends the day early, and closes it.
    case closing
    /// Gives another player an entry, and takes it away again.
    case rewrite
    /// Of a level that only another player has played, if the leaderboard has levels.
    case levelClear
}

// Each operation takes the steps that a node or the CLI takes.
extension TestProject {
    func perform(_ operation: LifecycleOperation) throws {
        cluster.advance(by: .seconds(2))
        switch operation {
        case .replay: for harness in cluster.all { try harness.restart() }
        case .recovery:
            for harness in cluster.all {
                harness.checkpoint()
                try harness.restart()
            }
        case .eviction:
            for harness in cluster.all {
                harness.checkpoint()
                harness.shard.restAll()
                harness.shard.evictSealedSeasons()
                _ = harness.shard.evict(byteCount: .max)
            }
        case .split: try split()
        case .move: try move()
        case .deletion: try delete(board)
        case .undeletion:
            try delete(board)
            let copies = cluster[board].shard.trash.deletedLeaderboards(of: name, at: now).filter { $0.key == board }
            guard let first = copies.map(\.deletedAt).min() else { return }
            try cluster[board].loading { $0.deleting.missing(inTrash: board, deletedAt: first, at: now) }
                .commit { try $0.deleting.undelete(board, deletedAt: first, into: &$1) }
        case .recreation:
            try delete(board)
            try create()
            history = []
        case .restore: try restore()
        case .reranking: if hasBoard { try rerank() }
        case .erasure: try erase(.complete)
        case .selfErasure: try erase(.keepingBansAndSeats)
        case .export: _ = try export()
        case .closing: if hasBoard { try closeSeasons() }
        case .rewrite: if hasBoard { try rewrite() }
        case .levelClear: if hasBoard { try clearLevel() }
        case .purge:
            for harness in cluster.all {
                while try !harness.loading({ $0.missing(toPurge: name) }).commit({ try $0.purge(name, into: &$1) }) {}
            }
        }
    }

    func delete(_ key: LeaderboardKey) throws {
        guard cluster[key].shard.contains(key) else { return }
        try abortTransactions(in: key)
        try cluster[key].loading { $0.deleting.missing(toDelete: key, at: now) }.commit {
            try $0.delete(key, into: &$1)
        }
    }

    func clear(_ command: ClearCommand) throws {
        cluster.advance(by: .seconds(2))
        try abortTransactions(in: board)
        try cluster[board].loading { $0.clearing.missing(for: command, of: board, at: now) }
            .commit { try $0.clearing.perform(command, on: board, seed: 9, into: &$1) }
    }

    /// A deletion waits for them.
    private func abortTransactions(in key: LeaderboardKey) throws {
        let harness = try cluster[key].loading { $0.missing(for: key, withLevels: false) }
        for promise in harness.shard.inMemory(key)?.promises ?? [] {
            try harness.commit {
                try $0.jointSubmitter.finish(promise.transaction, isCommitted: false, in: key, into: &$1)
            }
        }
    }

    private func split() throws {
        let layout = try #require(ShardLayout(from: cluster.home.count, to: 2 * cluster.home.count))
        for (number, parent) in cluster.home.enumerated() {
            let child = ShardHarness(settings: parent.settings, at: now, id: ShardID(.init(cluster.home.count)))
            var consignment = Consignment(to: cluster.home.count)
            let step = try #require(ShardLayout(from: layout.from, to: layout.to, dividedCount: number))
            try child.take(.divide(Division(step, .filling, mark: 1)))
            let content = try MigrationSet(parent.checkpointedManifest(), settings: parent.settings, of: number, step)
            try child.receive(consignment.parcels(from: content, with: .all), from: parent, attempt: 1)
            try parent.take(.divide(Division(step, .divided)))
            try child.take(.divide(Division(step, .opened)))
            try parent.take(.divide(Division(step, .done)))
            cluster.home.append(child)
        }
    }

    private func move() throws {
        let region = ShardHarness(settings: TestCluster.settings, at: now, id: ShardID(0))
        let count = cluster.regions.count
        for key in listedKeys {
            let old = cluster[key]
            let move = try old.commit { try $0.beginMove(of: key, from: "r\(count)", to: "r\(count + 1)", into: &$1) }
            let parcels = try MigrationSet.parcels(for: move, in: old.checkpointedManifest(), settings: old.settings)
            try region.receive(parcels, from: old, attempt: 0)
            try old.take(.moveHome(move.at(.left)))
            cluster.moved[key] = region
        }
        cluster.regions.append(region)
    }

    private func restore() throws {
        try abortTransactions(in: board)
        let backup = try cluster.home[0].replayed(cluster.backup)
        let source = try RestoreSource(backup, loader: PieceStore().loader, project: name, destination: name)
        let page = try listedErasures()
        var erasures = ErasureList()
        erasures.add(page)
        for var batch in try source.batches(only: nil, among: nil, at: now) {
            let (key, label) = (batch.keys[0], ParcelLabel(number: 1))
            let committed = try source.settle(batch, decided: [])
            var survey = try RestoreSurvey.decode(send(.survey(batch), to: key))
            for copy in survey.copiesToRead {
                survey.add(try [ValueField].decode(send(.readNotes(deletedAt: copy, from: []), to: key)), ofCopy: copy)
            }
            _ = try source.reconcile(&batch, with: survey, erasures, committed: committed)
            _ = try send(.receive(label, offset: 0, bytes: source.pack(batch, as: label).parcel), to: key)
            var commit = RestoreCommit(
                label, batch, replaces: true, fingerprint: survey.fingerprint, erasureCount: page.next)
            commit.deadline = .never
            let outcome = try send(
                .commit(commit), to: key, cluster[key].shard.partialRestore.unpacking(for: commit)().get())
            #expect(try RestoreOutcome.decode(outcome) == .done(restored: [key]))
        }
    }

    func listedErasures() throws -> ErasureList.Page {
        try .decode(send(.readErasures(from: 0), to: ErasureList.key(of: name)))
    }

    func send(_ step: RestoreStep, to key: LeaderboardKey, _ parcel: RestoreParcel? = nil) throws -> [UInt8] {
        try cluster[key].loading { $0.partialRestore.missing(for: step, of: key, at: now) }
            .commit { try $0.partialRestore.perform(step, of: key, unpacked: parcel, seed: 1, into: &$1) }
    }

    /// Adopts another tie rule, which changes no rank. Run dimensions and snapshots can't be re-ranked.
    private func rerank() throws {
        func step(_ body: (Shard, inout RecordBuilder) throws -> Void) throws {
            try cluster[board].loading { $0.reranking.missingForDraft(of: board) }.commit(body)
        }
        var rules = try shard(of: board).describe(board, now: now).definition
        guard rules.runDimensions.isEmpty, rules.windows.allSatisfy({ $0.snapshotsKept == nil }) else { return }
        let id = "replay-\(rules.version)"
        rules.tie = rules.tie == .first ? .last : .first
        try step { try $0.reranking.startDraft(id, of: board, DraftPlan(rules: rules), into: &$1) }
        for _ in 0..<32 {
            let status = try #require(try shard(of: board).reranking.draftStatus(id, of: board, now: now))
            if status.isReady { break }
            try step { shard, record in
                guard let wanted = status.wanted else {
                    return try shard.reranking.advanceDraft(of: board, into: &record)
                }
                try shard.reranking.fillDraft(of: board, wanted, with: history, isComplete: true, into: &record)
            }
        }
        let conflict = try shard(of: board).reranking.draftStatus(id, of: board, now: now)?.conflict
        #expect(conflict?.contains("has ended, and keeps its rules") != false)
        try step { try $0.reranking.setDraftAdopted(true, of: board, into: &$1) }
        #expect((try shard(of: board).describe(board, now: now).definition.tie == rules.tie) == (conflict == nil))
    }

    /// The history keeps the player's scores, as a database that lags would.
    private func erase(_ kind: ErasureKind) throws {
        let (user, isByPlayer) = (Self.ann, kind != .complete)
        _ = try send(.listErasure(user: user, kind: kind), to: ErasureList.key(of: name))
        for key in listedKeys {
            // An atomic submission commits while the erasure waits for it.
            let shard = try shard(of: key)
            guard case .hold? = shard.missing(toErase: user, from: key).first else { continue }
            for promise in shard.inMemory(key)?.promises ?? [] where promise.batch.users.contains(user) {
                try change(key) {
                    try $0.jointSubmitter.finish(promise.transaction, isCommitted: true, in: key, into: &$1)
                }
            }
        }
        for key in listedKeys { try change(key) { try $0.erase(key, user: user, kind: kind, into: &$1) } }
        try change(directory) { $0.eraseProfile(of: user, in: name, keepsResets: isByPlayer, into: &$1) }
        for harness in cluster.all {
            var walk = TrashWalk(includingUndeleted: true, kind: kind)
            while let key = try harness.loading({ $0.deleting.missing(for: walk, erasing: user, in: name) })
                .commit({ try $0.deleting.eraseFromTrash(user, walk, in: name, into: &$1) })
            {
                walk.last = key.id
            }
            try harness.commit { $0.forget(project: name, user: user, isTold: false, keepsBans: isByPlayer, into: &$1) }
        }
        try change(directory) { try $0.accounts.eraseAccount(of: user, keepsLogins: isByPlayer, in: name, into: &$1) }
    }

    func export() throws -> PlayerExport {
        let (user, players) = (Self.ann, try shard(of: directory))
        var export = PlayerExport(
            account: players.accounts.accountState(of: user, in: name),
            profile: players.profiles.profileData(of: user, in: name),
            isBanned: players.bans.bannedUsers(of: name, after: nil, limit: 9).contains(user))
        export.following = players.follows.contacts(.following, of: user, in: name)
        export.circles = players.circles.all(of: user, in: name, viewer: nil)
        export.marks = [.block, .source].compactMap { players.accounts.mark($0, of: user, in: name, at: now) }
        for harness in cluster.all {
            let live = listedKeys.filter(harness.shard.contains)
            let deleted = harness.shard.trash.deletedLeaderboards(of: name, at: now).map(\.trashKey)
            var unread = (live + deleted).map { PlayerData.Source($0) }
            while let source = unread.popLast() {
                let data = try harness.loading { $0.missing(toExport: source) }.shard.data(
                    of: user, in: source, at: now)
                export.leaderboards.append(data)
                export.reviews += data.reviews
                unread += data.unread
            }
            for key in live { export.reviews += try reviews(of: user, in: key) }
        }
        return export
    }

    func reviews(of user: [UInt8], in key: LeaderboardKey) throws -> [ScoreReview] {
        var filter = ReviewFilter()
        filter.user = user
        return try shard(of: key).listReviews(of: key, filter, now: now)
    }
}

extension ShardHarness {
    func take(_ operation: MoveOperation) throws {
        guard try loading({ $0.missing(for: operation) }).move(operation) else { throw MoveOutOfTurn() }
    }

    func receive(_ parcels: [Parcel], from sender: ShardHarness, attempt: UInt64) throws {
        for parcel in parcels {
            let (bytes, label) = (try parcel.pack(with: sender.store.loader), ParcelLabel(attempt: attempt, number: 1))
            for operation in MoveOperation.delivering(bytes, label, room: RecordRoom()) { try take(operation) }
        }
    }
}
