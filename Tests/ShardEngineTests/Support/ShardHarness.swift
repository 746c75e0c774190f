import Leaderboards
import RankTrees
import ShardEngine
import ShardModel
import Testing

/// A shard and what a node provides for it, on one thread: a clock, a log of records and a store of checkpoints.
final class ShardHarness {
    /// Small nodes, so that a few dozen entries split and merge them.
    static let limits = RankForest.Limits(leaf: 4, twig: 3, inner: 4)
    static let id = ShardID(3)

    let id: ShardID
    let settings: ShardSettings
    private(set) var shard: Shard
    var now: Timestamp
    /// The payloads of all records so far; a record's number is its index plus one.
    private(set) var payloads: [[UInt8]] = []
    let store = PieceStore()
    private var record: RecordBuilder?
    /// Stored separately: reading through an optional of a noncopyable type, `record?.time`, may read freed memory.
    private var timeInTheMaking: Timestamp?
    /// Reused as a gateway does, so that every test would notice a leftover of an earlier answer.
    private var outcomes: [SubmissionOutcome] = []
    var page = Page()
    private(set) var generation: UInt64 = 0

    init(settings: ShardSettings = ShardSettings(), at now: Timestamp, id: ShardID = ShardHarness.id) {
        self.id = id
        self.settings = settings
        self.now = now
        shard = Shard(id: id, settings: settings, limits: Self.limits)
    }

    // MARK: Commands

    /// Runs a command, which adds to the current record.
    func command<Value>(_ body: (Shard, inout RecordBuilder) throws(Refusal) -> Value) -> Result<Value, Refusal> {
        shard.recordInTheMaking = UInt64(payloads.count) + 1
        var builder = record.take() ?? shard.makeRecord(at: now)
        if shard.journal != nil { builder.trackOperations() }
        let result: Result<Value, Refusal>
        do { result = .success(try body(shard, &builder)) } catch { result = .failure(error) }
        timeInTheMaking = builder.isEmpty ? nil : builder.time
        if !builder.isEmpty { record = consume builder }
        return result
    }

    /// Ends the current record, like an append.
    func commit() {
        guard let builder = record.take() else { return }
        timeInTheMaking = nil
        payloads.append(builder.payload)
        shard.journal?.add(builder, number: UInt64(payloads.count))
    }

    /// The time of the current record.
    var recordTime: Timestamp { timeInTheMaking ?? max(now, shard.time) }

    func submit(_ batch: SubmissionBatch, project: String = "p", upload: String? = nil) throws -> [SubmissionOutcome] {
        while true {
            let missing = shard.missing(for: batch, at: Array(batch.submissions.indices), project: project)
            if missing.isEmpty { break }
            try load(missing)
        }
        return try command { shard, record in
            if upload == nil {
                shard.submitter.submitBatch(batch, project: project, outcomes: &outcomes, into: &record)
                return outcomes
            }
            return shard.submitter.submitLines(
                batch, at: Array(batch.submissions.indices), project: project, upload: upload, into: &record)
        }.get()
    }

    func create(_ key: LeaderboardKey, _ definition: LeaderboardDefinition, seed: UInt64 = 7) -> Result<
        LeaderboardDescription, Refusal
    > {
        command { shard, record throws(Refusal) in try shard.create(key, definition, seed: seed, into: &record) }
    }

    func closeDueSeasons() throws {
        try load(shard.missingForDueWork(at: now))
        _ = command { shard, record in shard.doDueWork(into: &record) }
    }

    // MARK: Replay

    /// Continues a `RecordedLog` at the time of its last record.
    convenience init(replaying name: String) throws {
        self.init(at: Examples.start)
        for payload in try RecordedLog(name).payloads { try replay(payload) }
        now = shard.time
    }

    /// Applies the records of a recorded log that follow the harness's own.
    func continueRecording(_ name: String) throws {
        let recorded = try RecordedLog(name).payloads
        try #require(recorded.starts(with: payloads))
        for payload in recorded.dropFirst(payloads.count) { try replay(payload) }
        now = max(now, shard.time)
    }

    /// Applies a record that another owner has written.
    func replay(_ payload: [UInt8]) throws {
        try Self.apply(payload, to: shard, from: store)
        payloads.append(payload)
    }

    /// A new shard that has applied every record.
    func replayed(_ payloads: [[UInt8]]? = nil) throws -> Shard {
        let fresh = Shard(id: id, settings: settings, limits: Self.limits)
        for payload in payloads ?? self.payloads { try Self.apply(payload, to: fresh) }
        return fresh
    }

    static func apply(_ payload: [UInt8], to shard: Shard, from store: PieceStore? = nil) throws {
        let problem = payload.withUnsafeBytes { bytes -> ReplayError? in
            do throws(ReplayError) {
                if let loader = store?.loader {
                    try shard.apply(
                        payload: bytes, loading: { stored throws(LoadError) in try loader.load(stored) },
                        listing: { stored throws(LoadError) in try loader.pieces(of: stored) },
                        reading: { season throws(LoadError) in try loader.read(season) })
                } else {
                    try shard.apply(payload: bytes)
                }
                return nil
            } catch {
                return error
            }
        }
        if let problem { throw problem }
    }

    // MARK: Checkpoints

    func beginCheckpoint() {
        commit()
        generation += 1
        shard.beginCheckpoint(
            generation: generation, position: LogPosition(UInt64(payloads.count)), number: UInt64(payloads.count),
            hash: .zero, epoch: 1)
    }

    /// Stores some chunks. Returns false if none are left.
    func storeSlice(byteCount: Int = 1) -> Bool {
        let pieces = shard.takePieces(byteCount: byteCount)
        for (piece, bytes) in pieces { store.write(bytes, to: piece) }
        return !pieces.isEmpty
    }

    /// Stores the rest and the manifests. `removing`: whether to remove unused pieces, as a node does.
    func finishCheckpoint() {
        while storeSlice(byteCount: 1 << 20) {}
        let (manifest, leaderboards, removals) = shard.finishCheckpoint()
        for (piece, bytes) in leaderboards { store.write(bytes, to: piece) }
        store.write(manifest)
        for old in store.generations.dropLast(2) { store.removeManifest(old) }
        for piece in removals { store.remove(piece) }
        shard.completeCheckpoint()
    }

    func abandonCheckpoint() {
        shard.abandonCheckpoint()
        generation -= 1
    }

    func checkpoint() {
        beginCheckpoint()
        finishCheckpoint()
    }

    /// The shard after a restart: a checkpoint and the rest of the log.
    func recovered(from generation: UInt64) throws -> Shard {
        guard let manifest = try store.manifest(generation) else { throw Lost() }
        let shard = try Shard(id: id, manifest, settings: settings, limits: Self.limits)
        shard.identifyLevels { try? store.loader.description(of: $0).definition }
        for payload in payloads[Int(manifest.number)...] { try Self.apply(payload, to: shard, from: store) }
        return shard
    }

    struct Lost: Error {}

    /// Replaces the shard by a recovered one.
    func restart() throws {
        commit()
        shard = generation == 0 ? try replayed() : try recovered(from: generation)
        // Removes what an unfinished checkpoint has left, like a node.
        let first = try store.manifest(generation)?.nextSerial ?? 0
        for piece in store.pieces where piece.serial >= first { store.remove(piece) }
    }

    func load(_ pieces: [MissingPiece]) throws { try Self.load(pieces, into: shard, from: store) }

    static func load(_ pieces: [MissingPiece], into shard: Shard, from store: PieceStore) throws {
        for piece in pieces {
            switch piece {
            case .leaderboard(let stored): shard.install(try store.loader.load(stored))
            case .lookup(let lookup): try lookup.base.fetch(with: store.loader)(shard)
            case .hold: throw Lost()
            case .standings(let number): shard.overall.resume(number)
            case .snapshot: while shard.largeSnapshots.continueCopy(of: piece) {}
            case .season(let number, let window, let season):
                if let sealed = shard.season(season, of: window, leaderboard: number) {
                    try store.loader.read(sealed)
                    while try !sealed.check(slotsMax: 100) {}
                    shard.install(sealed)
                }
            }
        }
    }

    /// The hash of the whole state, with everything loaded into memory.
    func stateHash(of shard: Shard? = nil) throws -> ChainHash {
        let shard = shard ?? self.shard
        try Self.load(shard.missingAltogether, into: shard, from: store)
        return shard.stateHash()
    }
}
