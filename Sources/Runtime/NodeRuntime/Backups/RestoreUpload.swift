package import Leaderboards
import NodeCalls
import ShardEngine
import ShardModel

/// Connects a partial restore to the serving node and to the operator.
package protocol RestoreTransport {
    /// Takes an encoded `RestoreStepRequest`, and returns its result.
    func send(_ step: [UInt8]) async throws -> [UInt8]
    /// Bans a player from the whole project.
    func ban(_ user: [UInt8]) async throws
    /// Reports progress.
    func show(_ text: String)
    func warn(_ text: String)
}

/// The client of a partial restore: it sends a project's keys from the shards of a backup, one request at a time.
package struct RestoreUpload {
    package struct Report {
        package var leaderboardCount = 0
        package var redisKeyCount = 0
        package var replacedCount = 0
        package var skippedCount = 0
        package var skippedExamples: [String] = []
        package var warnings: [String] = []
    }

    package enum Obstacle: Error {
        case unknownCommitments(id: String)
        case unknownErasures
        case keepsChanging(id: String)
        case trashIsFull(id: String)
        case unreadableResponse
    }

    /// The maximum age of the restored state.
    package static let dayCountMax = Tombstones.dayCount
    private static let partByteCount = 128 << 10
    private static let attemptCountMax = 8

    /// In the backup.
    private let origin: String
    private let project: String
    private let shardCount: Int?
    private let transport: any RestoreTransport
    private let replaces: Bool
    private let isDry: Bool
    private var erasures = ErasureList()
    private var erasureCount = 0
    private var hasSentBans = false
    /// By the deciding leaderboard in the backup.
    private var decisions: [LeaderboardKey: [Transaction]] = [:]
    /// The leaderboards whose deletion would purge an earlier copy.
    package var irreplaceable: Set<String> = []
    /// The crossings that the caller finishes in every shard that it passes.
    package var finishedCrossings: Set<UInt64> = []
    package private(set) var report = Report()

    /// - Parameter shardCount: of the destination. Nil if every key must travel alone.
    package init(
        from origin: String, to project: String, among shardCount: Int?, through transport: any RestoreTransport,
        replaces: Bool, isDry: Bool
    ) {
        (self.project, self.transport, self.replaces, self.isDry) = (project, transport, replaces, isDry)
        self.origin = origin
        self.shardCount = shardCount.map { max($0, 1) }
    }

    /// A key in the backup's shard that lists the project's erasures.
    package var erasureKey: LeaderboardKey { ErasureList.key(of: origin) }

    package mutating func addErasure(sha256: [UInt8], at time: Timestamp) throws {
        try erasures.add(sha256: sha256, at: time)
    }

    package mutating func addErasures(listedIn shard: ShardFolding) throws {
        try shard.source(of: origin, for: project).addErasures(to: &erasures)
    }

    /// Restores one key, or all for nil.
    ///
    /// - Parameters:
    ///   - fold: returns a fresh copy of the shard that has a key, at the same moment
    ///   - begin: called before the first change, if the shard has any of the keys
    package mutating func restore(
        _ key: LeaderboardKey?, from shard: ShardFolding, fold: (LeaderboardKey) throws -> ShardFolding?,
        begin: () async throws -> Void
    ) async throws {
        let source = try shard.source(of: origin, for: project)
        if key == nil, !finishedCrossings.isSuperset(of: source.intents.keys) {
            warn("a Redis transaction was in progress at that time, and may be restored in part. Try another --at")
        }
        let batches = try source.batches(only: key, among: shardCount, at: SystemClock().now())
        if batches.isEmpty { return }
        let erased = try await readNewErasures()
        guard source.isCovered(by: erasures) else { throw Obstacle.unknownErasures }
        try await begin()
        if origin != project, !isDry, !hasSentBans {
            for (index, user) in source.bans(without: erased).enumerated() {
                transport.show("Bans: \(index) so far.")
                try await transport.ban(user)
            }
            hasSentBans = true
        }
        for (index, batch) in batches.enumerated() {
            if batches.count > 100 { transport.show("This shard: \(index * 20 / batches.count * 5)%.") }
            for decider in try source.deciders(of: batch) where decisions[decider] == nil {
                decisions[decider] = try fold(decider)?.source(of: origin, for: project).decisions(of: decider) ?? []
            }
            try await restore(batch: batch, from: source)
            source.release(batch)
        }
    }

    private mutating func restore(batch: RestoreBatch, from source: RestoreSource) async throws {
        var (batch, warnings) = (batch, [String]())
        let (id, isDirectory) = (batch.keys[0].id, batch.keys[0].kind == .playerDirectory)
        let committed = try source.settle(batch, decided: Set(decisions.values.joined()))
        for _ in 0..<Self.attemptCountMax {
            var survey: RestoreSurvey = try await ask(.survey(batch), of: batch.keys[0])
            let existing = survey.existing
            // A roster can be neither merged nor reconciled.
            if isDirectory, erasureCount > 0 || !existing.isEmpty {
                return warn(
                    "names and linked accounts aren't restored, because \(project) has some, or has erased players")
            }
            if !replaces {
                skip(existing)
                batch.keys.removeAll { existing.contains($0) }
            }
            guard let key = batch.keys.first else { return }
            if batch.isDefined, !existing.isEmpty, irreplaceable.contains(id) { throw Obstacle.trashIsFull(id: id) }
            guard survey.isComplete else { throw Obstacle.unknownCommitments(id: id) }
            try await readNotes(of: key, into: &survey)
            warnings += try source.reconcile(&batch, with: survey, erasures, committed: committed)
            if batch.keys.isEmpty { return }
            guard let restored = try await deliver(batch, from: source, survey) else { continue }
            if isDirectory { return }
            skip(batch.keys.filter { !restored.contains($0) })
            report.replacedCount += restored.count { existing.contains($0) }
            if batch.isDefined {
                report.leaderboardCount += restored.count
            } else {
                report.redisKeyCount += restored.count
            }
            for warning in warnings where !restored.isEmpty { warn("\(id): \(warning)") }
            return
        }
        throw Obstacle.keepsChanging(id: id)
    }

    /// Returns the restored keys. Nil if the batch must be reconciled again.
    private mutating func deliver(_ batch: RestoreBatch, from source: RestoreSource, _ survey: RestoreSurvey)
        async throws -> [LeaderboardKey]?
    {
        if isDry { return batch.keys }
        let (key, label) = (batch.keys[0], ParcelLabel(number: SystemClock().randomNumber()))
        let (parcel, staged) = try source.pack(batch, as: label)
        for (large, pages) in staged {
            for (index, page) in pages.enumerated() {
                transport.show("Uploading \(large.id): \(index * 20 / pages.count * 5)%.")
                _ = try await send(.stage(page), of: large)
            }
        }
        try await upload(parcel, as: label, to: key)
        for _ in 0..<Self.attemptCountMax {
            let commit = RestoreCommit(
                label, batch, replaces: replaces, fingerprint: survey.fingerprint, erasureCount: erasureCount)
            let outcome: RestoreOutcome = try await ask(.commit(commit), of: key)
            if case .done(let restored) = outcome { return restored }
            let new = try await readNewErasures()
            if try outcome == .newCommitments || key.kind == .playerDirectory || source.hasErasedPlayers(in: batch, new)
            {
                break
            }
        }
        _ = try await send(.discard(label), of: key)
        return nil
    }

    private func upload(_ parcel: [UInt8], as label: ParcelLabel, to key: LeaderboardKey) async throws {
        for offset in stride(from: 0, to: parcel.count, by: Self.partByteCount) {
            if offset > 0 { transport.show("Uploading \(key.id): \(offset * 20 / parcel.count * 5)%.") }
            let part = Array(parcel[offset...].prefix(Self.partByteCount))
            _ = try await send(.receive(label, offset: offset, bytes: part), of: key)
        }
    }

    private mutating func warn(_ text: String) {
        if report.warnings.contains(text) { return }
        transport.warn(text)
        report.warnings.append(text)
    }

    private mutating func skip(_ keys: [LeaderboardKey]) {
        report.skippedCount += keys.count
        report.skippedExamples += keys.prefix(10 - report.skippedExamples.count).map(\.id)
    }

    private mutating func readNewErasures() async throws -> ErasureList {
        var new = ErasureList()
        while true {
            let page: ErasureList.Page = try await ask(
                .readErasures(from: erasureCount), of: ErasureList.key(of: project))
            if page.isEmpty { return new }
            new.add(page)
            erasures.add(page)
            erasureCount = page.next
        }
    }

    private func readNotes(of key: LeaderboardKey, into survey: inout RestoreSurvey) async throws {
        for deletedAt in survey.copiesToRead {
            var first: [UInt8] = []
            while true {
                let page: [ValueField] = try await ask(.readNotes(deletedAt: deletedAt, from: first), of: key)
                guard let last = page.last else { break }
                survey.add(page, ofCopy: deletedAt)
                first = last.name + [0]
            }
        }
    }

    private func ask<Value: ByteCoded>(_ step: RestoreStep, of key: LeaderboardKey) async throws -> Value {
        let result = try await send(step, of: key)
        do { return try Value.decode(result) } catch { throw Obstacle.unreadableResponse }
    }

    private func send(_ step: RestoreStep, of key: LeaderboardKey) async throws -> [UInt8] {
        try await transport.send(RestoreStepRequest(key, step).encoded)
    }
}
