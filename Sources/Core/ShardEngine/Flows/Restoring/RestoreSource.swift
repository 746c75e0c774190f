package import Leaderboards
import ShardModel

/// One project in a shard of a backup, from which the client of a partial restore packs parcels.
///
/// The shard serves nobody, so its leaderboards are corrected with ordinary commands, whose records are dropped.
package struct RestoreSource {
    /// By how much the clocks of two nodes may differ.
    private static let clockMargin = Duration.seconds(1)
    private static let batchByteCount = 64 << 10

    private let shard: Shard
    private let loader: LeaderboardLoader
    private let project: String
    /// The project of the keys in batches and parcels.
    private let destination: String

    package init(_ shard: Shard, loader: LeaderboardLoader, project: String, destination: String) throws(LoadError) {
        (self.shard, self.loader, self.project, self.destination) = (shard, loader, project, destination)
        try load(shard.missingStore(of: project))
    }

    /// Adds the erasures that this shard lists.
    package func addErasures(to list: inout ErasureList) throws(LoadError) {
        try load(shard.erasureLog.missingErasures(of: project))
        var page = shard.erasureLog.erasures(of: project, from: 0)
        while !page.isEmpty {
            list.add(page)
            page = shard.erasureLog.erasures(of: project, from: page.next)
        }
    }

    /// The keys that haven't expired by `now`.
    ///
    /// - Parameters:
    ///   - only: the one key to restore, or nil for all
    ///   - shardCount: of the destination. Nil if every key must travel alone.
    package func batches(only: LeaderboardKey?, among shardCount: Int?, at now: Timestamp) throws(LoadError)
        -> [RestoreBatch]
    {
        var batches: [RestoreBatch] = []
        var open: [Int: (index: Int, byteCount: Int)] = [:]
        for stored in only.map({ [$0] }) ?? allKeys where stored.mayBeRestored {
            let policy = stored.kind.policy.restored
            if policy == .intoOtherProject, destination == project { continue }
            guard let (isDefined, byteCount) = try describe(stored, at: now) else { continue }
            let key = LeaderboardKey(project: destination, id: stored.id)
            if isDefined, policy == .withOwner || policy == .never { continue }
            if !isDefined, let shardCount {
                let (place, size) = (ShardMap.place(of: key, among: shardCount), byteCount + key.id.utf8.count)
                if let last = open[place], last.byteCount + size <= Self.batchByteCount,
                    batches[last.index].keys.count < RestoreBatch.countMax
                {
                    batches[last.index].keys.append(key)
                    open[place] = (last.index, last.byteCount + size)
                    continue
                }
                open[place] = (batches.count, size)
            }
            batches.append(RestoreBatch(keys: [key], isDefined: isDefined, moment: shard.time))
        }
        return batches
    }

    /// The players who are banned from the whole project. Every shard has them.
    package func bans(without erased: ErasureList) -> [[UInt8]] {
        let names: [[UInt8]] = shard.usage[project]?.bannedNames ?? []
        return names.filter { name in
            !name.withUnsafeBytes { erased.contains($0, from: shard.time) }
                || erased.erasure(of: name, from: shard.time).kind != .complete
        }
    }

    /// The intents of the crossings that were in progress, by their numbers.
    package var intents: [UInt64: [UInt8]] {
        var intents: [UInt64: [UInt8]] = [:]
        for key in allKeys {
            if let number = CrossShardTransactions.number(in: key.id, .intent) {
                intents[number] = shard.transactions.commands(ofIntent: key)
            }
        }
        return intents
    }

    /// The leaderboards that decide the atomic submissions for which a batch was waiting.
    package func deciders(of batch: RestoreBatch) throws -> Set<LeaderboardKey> {
        guard batch.isDefined, let whole = try leaderboards(of: batch).first else { return [] }
        let ids: [String] = whole.promises.filter { !$0.isDecided }.flatMap(\.partners)
        return Set(ids.map { LeaderboardKey(project: project, id: $0) })
    }

    /// The atomic submissions that a leaderboard had decided, but that others may not have entered yet.
    package func decisions(of key: LeaderboardKey) throws(LoadError) -> [Transaction] {
        try load(shard.missing(for: key, withLevels: false))
        guard let number = shard.numbers[key] else { return [] }
        return shard.residentLeaderboard(number).promises.filter(\.isDecided).map(\.transaction)
    }

    /// Commits the decided submissions and releases the others, as the node did. Returns the users of the new scores.
    package func settle(_ batch: RestoreBatch, decided: Set<Transaction>) throws -> Set<[UInt8]> {
        guard batch.isDefined, let whole = try leaderboards(of: batch).first else { return [] }
        var record = shard.makeRecord(at: shard.time)
        // The replay's job doesn't come back with it.
        shard.drafts.removeDraftWithLevels(of: whole, into: &record)
        var users: Set<[UInt8]> = []
        for promise in whole.promises {
            let isCommitted = decided.contains(promise.transaction)
            if isCommitted { users.formUnion(promise.batch.users) }
            _ = try shard.jointSubmitter.finish(
                promise.transaction, isCommitted: isCommitted, in: whole.key, into: &record)
        }
        return users
    }

    /// Applies what has happened since the backup and must last. Sorted sets that become empty leave the batch.
    ///
    /// Returns what the operator should know. It can be repeated with a newer survey.
    ///
    /// - Parameter committed: the result of `settle`
    package func reconcile(
        _ batch: inout RestoreBatch, with survey: RestoreSurvey, _ erasures: ErasureList, committed: Set<[UInt8]>
    ) throws -> [String] {
        let all = try leaderboards(of: batch)
        var record = shard.makeRecord(at: shard.time)
        guard batch.isDefined, let whole = all.first else {
            for set in all {
                for user in erased(in: [set], erasures).map(\.user) {
                    _ = try shard.erase(set.key, user: user, into: &record)
                }
            }
            batch.keys.removeAll { !shard.contains(own($0)) && shard.values.value(own($0), at: shard.time) == nil }
            return []
        }
        if whole.kind == .playerDirectory { return [] }
        let reconciliation = try Reconciliation(whole, in: shard, with: survey)
        reconciliation.committed = committed
        return reconciliation.run(repeating: erased(in: all, erasures), &record)
    }

    /// Whether the list has all erasures since the backup.
    package func isCovered(by erasures: ErasureList) -> Bool {
        !erasures.hasGap(from: shard.time.advanced(by: .zero - Self.clockMargin))
    }

    package func hasErasedPlayers(in batch: RestoreBatch, _ erasures: ErasureList) throws -> Bool {
        try !erased(in: leaderboards(of: batch), erasures).isEmpty
    }

    /// The bytes of a `RestoreParcel`, and the pages that must be staged before its commit.
    package func pack(_ batch: RestoreBatch, as label: ParcelLabel) throws -> (
        parcel: [UInt8], pages: [LeaderboardKey: [StagedFields]]
    ) {
        var staged: [LeaderboardKey: [StagedFields]] = [:]
        var values: [ValueOperation] = []
        for key in batch.keys {
            guard let value = shard.values.value(own(key), at: shard.time) else { continue }
            let (pages, rest) = StagedFields.split(value, for: label)
            if !pages.isEmpty {
                staged[key] = pages
                values.append(
                    ValueOperation(store: 0, id: key.hidden(.restored, label.number).id, change: .rename(to: key.id)))
            }
            if pages.isEmpty || !rest.isEmpty {
                let change: ValueChange = pages.isEmpty ? value.making : .putFields(value.kind, rest)
                values.append(ValueOperation(store: 0, id: key.id, change: change))
            }
            values.append(ValueOperation(store: 0, id: key.id, change: .setDeadline(value.deadline)))
        }
        var parcel = Parcel()
        var pieces: [StoredPiece: ArraySlice<UInt8>] = [:]
        for leaderboard in try leaderboards(of: batch) {
            try loader.readAttachments(of: leaderboard, keeping: true)
            // Another project doesn't get the bans and reviews that these causes refer to.
            if !batch.isDefined, destination == project,
                let inherited = shard.adoptions.inheritance(of: SortedSet(leaderboard: leaderboard))
            {
                parcel.adoptions.append(inherited)
            }
            leaderboard.move(toProject: destination)
            parcel.leaderboards.append(store(leaderboard, in: &pieces))
            leaderboard.move(toProject: project)
        }
        if batch.isDefined, destination == project, let whole = parcel.leaderboards.first {
            shard.idempotencyKeys.requests.forEachAnswer { name, answer in
                guard answer.leaderboard == whole.number else { return }
                parcel.requests.append(Parcel.Request(name: name, key: whole.key, answer: answer))
            }
            parcel.movedUploads = shard.uploads.table.following(whole.key, at: shard.time).encoded
        }
        let stored = LeaderboardLoader(limits: shard.limits, inMemory: pieces)
        return (try values.encoded + parcel.pack(with: stored), staged)
    }

    /// Frees the memory of a batch.
    package func release(_ batch: RestoreBatch) {
        var record = shard.makeRecord(at: shard.time)
        for key in batch.keys {
            guard let number = shard.numbers[own(key)] else { continue }
            shard.deleteLevels(of: number, into: &record)
            shard.applyDeletion(of: number)
        }
    }

    private func own(_ key: LeaderboardKey) -> LeaderboardKey { LeaderboardKey(project: project, id: key.id) }

    private var allKeys: [LeaderboardKey] {
        let boards: [LeaderboardKey] = shard.leaderboards.values.map(\.key).filter { $0.project == project }
        let ids =
            shard.values.residentStore(LeaderboardKey(project: project, id: "").valueStore)?.members.notes.valueIDs
            ?? []
        return Set(boards + ids.map { LeaderboardKey(project: project, id: $0) }).sorted()
    }

    private func describe(_ key: LeaderboardKey, at now: Timestamp) throws(LoadError) -> (Bool, Int)? {
        guard let number = shard.numbers[key], let residency = shard.leaderboards[number] else {
            return shard.values.value(key, at: max(now, shard.time)).map { (false, $0.byteCount) }
        }
        if shard.isExpired(key, at: max(now, shard.time)) { return nil }
        switch residency {
        case .resident(let leaderboard): return (!leaderboard.isPlainSet, leaderboard.countedSize.storedBytes)
        case .stored(let stored):
            let definition = try loader.description(of: stored).definition
            return (!definition.isPlainSet, stored.size.storedBytes)
        }
    }

    private func load(_ pieces: [MissingPiece]) throws(LoadError) {
        for case .leaderboard(let stored) in pieces { shard.install(try loader.load(stored)) }
    }

    /// Loads the leaderboards with their levels and sealed seasons.
    private func leaderboards(of batch: RestoreBatch) throws -> [Leaderboard] {
        var all: [Leaderboard] = []
        for key in batch.keys.map(own) {
            while case let missing = shard.missing(for: key), !missing.isEmpty { try load(missing) }
            guard let whole = shard.numbers[key].map(shard.residentLeaderboard), !whole.kind.holdsValues else {
                continue
            }
            let levels = shard.levelNumbers(of: whole).map(shard.residentLeaderboard)
            all += [whole] + levels.filter { $0.kind.policy.restored == .withOwner }
        }
        for leaderboard in all {
            for slot in leaderboard.seasons where slot.board == nil {
                try shard.require(slot.name, of: leaderboard.number) { season throws(LoadError) in
                    try loader.read(season)
                }
            }
        }
        return all
    }

    private func erased(in leaderboards: [Leaderboard], _ erasures: ErasureList) -> [ErasureList.Erasure] {
        let start = shard.time.advanced(by: .zero - Self.clockMargin)
        guard erasures.hasAny(from: start) else { return [] }
        let names = leaderboards.flatMap { leaderboard in leaderboard.names { erasures.contains($0, from: start) } }
        return Set(names).sorted { $0.lexicographicallyPrecedes($1) }.map { erasures.erasure(of: $0, from: start) }
    }

    /// Writes all pieces of a leaderboard, as its first checkpoint would.
    private func store(_ leaderboard: Leaderboard, in pieces: inout [StoredPiece: ArraySlice<UInt8>])
        -> StoredLeaderboard
    {
        for (index, slot) in leaderboard.seasons.enumerated() where slot.isClosed {
            leaderboard.seasonSlots[index].markRewritten()
        }
        leaderboard.markAllChanged()
        let serial = takeSerial(&shard.checkpoints.nextSerial)
        let part = leaderboard.beginSnapshot(manifest: serial, nextSerial: &shard.checkpoints.nextSerial)
        var chunks: [EncodedPiece] = []
        part.takeAll(into: &chunks)
        for (piece, bytes) in chunks { pieces[piece] = bytes[...] }
        return leaderboard.entry(manifest: serial)
    }
}

extension Leaderboard {
    fileprivate func move(toProject project: String) {
        rename(to: LeaderboardKey(project: project, id: key.id), createdAt: createdAt)
    }
}
