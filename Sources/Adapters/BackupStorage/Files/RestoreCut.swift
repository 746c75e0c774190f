package import Leaderboards
internal import ShardEngine
internal import ShardModel
internal import StoragePorts

/// The points to which the shards are restored, chosen so that no atomic submission or crossing is split.
///
/// Each shard starts at the wanted moment, and moves forward until every included step has its causes. The result is a
/// state that a crash could have left, so the restored node finishes or cancels what was in flight
/// (docs/internals/backups.md).
package struct RestoreCut: Sendable {
    /// How far a cause's time can lie after its effect's, because clocks differ or a record was open for long.
    package static let margin = Duration.seconds(10)

    private var points: [UInt16: RestorePoint] = [:]
    /// The crossings that are in progress at these points and did take effect, in the order in which they began to.
    package private(set) var openCrossings: [(number: UInt64, intentShard: UInt16)] = []
    /// Set if records have times after the end of the backup, so that it is unknown whether they preceded `time`.
    package private(set) var clockWarning: String?

    /// - Parameters:
    ///   - time: nil for the latest moment
    ///   - records: shards that end exactly at these records, whatever that splits
    ///   - findsCrossings: whether `openCrossings` is needed even if the whole backup is restored
    package init(
        _ manifest: BackupManifest, in directory: BackupDirectory, at time: Timestamp?, records: [UInt16: UInt64] = [:],
        findsCrossings: Bool = false, onShard: () -> Void = {}
    ) throws {
        points = records.mapValues(RestorePoint.record)
        if time == nil, manifest.cut == nil, !findsCrossings { return }
        let latest = Timestamp(milliseconds: manifest.shards.map(\.latestTime).max() ?? 0)
        if let time, let ended = Timestamp(rfc3339: manifest.ended), latest > ended.advanced(by: .seconds(60)) {
            clockWarning =
                "Warning: a clock was ahead (\(latest)). Writes since it jumped are left out, even those before \(time)."
        }
        var edges: [ShardEdge] = []
        for shard in manifest.shards where records[shard.shard] == nil {
            let last = manifest.cut?.dropFirst(Int(shard.shard)).first ?? .max
            edges.append(try ShardEdge(shard, at: time, through: last, in: directory))
            onShard()
        }
        let steps = edges.flatMap { edge in (edge.before + edge.after).map { (shard: edge.shard, logged: $0) } }
        Self.includeCauses(&edges)
        for edge in edges { points[edge.shard] = edge.point }
        findOpenCrossings(among: steps)
    }

    package func point(of shard: ShardBackup) -> RestorePoint { points[shard.shard] ?? .end }

    private mutating func findOpenCrossings(among steps: [(shard: UInt16, logged: ShardEdge.Logged)]) {
        var intentShards: [UInt64: UInt16] = [:]
        for (shard, logged) in steps {
            if case .record(let last)? = points[shard], logged.record > last { continue }
            if let number = logged.step.intendedCrossing { intentShards[number] = shard }
            if let number = logged.step.endedCrossing { intentShards[number] = nil }
        }
        let marks = steps.map(\.logged).filter { $0.step.markedCrossing.flatMap { intentShards[$0] } != nil }
        for number in marks.sorted(by: { $0.time < $1.time }).compactMap(\.step.markedCrossing) {
            if let shard = intentShards.removeValue(forKey: number) { openCrossings.append((number, shard)) }
        }
    }

    private static func includeCauses(_ edges: inout [ShardEdge]) {
        var excluded: [JointStep.Subject: [(edge: Int, logged: ShardEdge.Logged)]] = [:]
        for (index, edge) in edges.enumerated() {
            for logged in edge.after { excluded[logged.step.subject, default: []].append((index, logged)) }
        }
        var pending = edges.flatMap { $0.before.map(\.step) }
        while let step = pending.popLast() {
            for (index, logged) in excluded[step.subject] ?? [] where logged.step.causes(step) {
                pending += edges[index].include(through: logged.record)
            }
        }
    }
}

/// A shard's joint steps on both sides of its point, within the margin.
private struct ShardEdge {
    struct Logged {
        let step: JointStep
        let record: UInt64
        let time: Timestamp
    }

    let shard: UInt16
    private(set) var point: RestorePoint
    private(set) var before: ArraySlice<Logged> = []
    private(set) var after: ArraySlice<Logged> = []

    init(_ backup: ShardBackup, at time: Timestamp?, through last: UInt64, in directory: BackupDirectory) throws {
        shard = backup.shard
        point = time.map(RestorePoint.time) ?? .end
        let base = try ShardHistory(backup, to: point, in: directory).checkpoint?.number ?? 0
        var reader = try JointStepReader(backup, around: base, at: time, in: directory)
        var limit: Timestamp?
        while let (record, steps) = try reader.next() {
            guard let at = record.time else { continue }
            if limit == nil, record.number > base, record.number > last || point.isBefore(record) {
                point = .record(record.number - 1)
                limit = at.advanced(by: RestoreCut.margin)
            }
            let logged = steps.map { Logged(step: $0, record: record.number, time: at) }
            if let limit {
                if at > limit { break }
                after += logged
            } else if !logged.isEmpty {
                while let first = before.first, first.time.advanced(by: RestoreCut.margin) < at { before.removeFirst() }
                before += logged
            }
        }
    }

    /// Moves the point forward, and returns the steps that it passes.
    mutating func include(through record: UInt64) -> [JointStep] {
        let passed = after.prefix { $0.record <= record }
        if !passed.isEmpty { point = .record(record) }
        after = after.dropFirst(passed.count)
        return passed.map(\.step)
    }
}

/// Reads a shard's records up to the next gap, without applying them.
private struct JointStepReader {
    private var records: ShardHistory?
    private var boards = FeedBoards()
    private var finder = JointStepFinder(after: [])

    /// - Parameter base: the last record of the checkpoint that the restore begins with
    init(_ backup: ShardBackup, around base: UInt64, at time: Timestamp?, in directory: BackupDirectory) throws {
        var (first, last) = (base, base)
        for log in backup.logs where log.first <= last + 1 { last = max(last, log.last) }
        for log in backup.logs.reversed() where log.last >= first { first = min(first, log.first - 1) }
        // A checkpoint hides the steps before it, so prefer one that is older than the margin.
        let usable = backup.checkpoints.filter { (first...base).contains($0.number) }
        let old = usable.last {
            Timestamp(milliseconds: $0.time).advanced(by: RestoreCut.margin) <= time ?? .distantFuture
        }
        let start = old?.number ?? (first == 0 ? 0 : usable.first?.number ?? base)
        guard start < last else { return }
        records = try ShardHistory(backup, to: .record(last), reading: start + 1, in: directory)
        records?.trustsChain = true
        guard let file = try records?.openCheckpoint() else { return }
        boards = try file.feedBoards()
        finder = JointStepFinder(after: file.manifest.leaderboards)
    }

    mutating func next() throws -> (LogRecord, [JointStep])? {
        guard let (record, decoder) = try records?.decodeNext(&boards, finder: finder) else { return nil }
        finder = decoder.jointSteps ?? finder
        return (record, finder.take())
    }
}
