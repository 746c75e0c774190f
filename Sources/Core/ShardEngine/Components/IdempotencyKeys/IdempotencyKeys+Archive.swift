package import Leaderboards
import ShardModel

// How request keys enter and leave the archive.
extension IdempotencyKeys {
    /// A shard with fewer keys keeps them in its `RequestTable`, which all versions read.
    private static let tableCountMax = 64

    /// Call this before a keyed submission is logged.
    func prepareArchive(for key: UnsafeRawBufferPointer, in leaderboard: Leaderboard, into record: inout RecordBuilder)
    {
        if leaderboard.account?.allowance.isCapped == true { keepWithinPlan(of: leaderboard, into: &record) }
        guard archive.byteCountMax != shard.settings.requestByteCountMax,
            archive.isInUse || requests.count >= Self.tableCountMax || isKeptForTrash(key, of: leaderboard.key.project)
        else { return }
        changeArchive(.limit(byteCount: shard.settings.requestByteCountMax), into: &record)
    }

    /// The default floor holds a free plan's month of scores, so guests can't evict the keys that others' retries need.
    private func keepWithinPlan(of leaderboard: Leaderboard, into record: inout RecordBuilder) {
        let floor = shard.settings.requestByteCountMax / 32
        let limit = max(leaderboard.account?.allowance.limits.storedBytesMax ?? .max, floor)
        guard archive[leaderboard.key.project]?.byteCount ?? 0 > limit else { return }
        changeArchive(.evict(project: leaderboard.key.project, byteCount: limit), into: &record)
    }

    /// The table has one answer for a key, and a deleted leaderboard needs its own when it returns.
    private func isKeptForTrash(_ key: UnsafeRawBufferPointer, of project: String) -> Bool {
        guard requests.mayHave(key),
            let answer = requests.answer(to: requestName(key, project: project), at: shard.time)
        else { return false }
        return shard.leaderboards[answer.leaderboard]?.kind.isInTrash == true
    }

    func changeArchive(_ operation: RequestArchiveOperation, into record: inout RecordBuilder) {
        apply(shard.log(operation, into: &record))
    }

    func apply(_ operation: RequestArchiveOperation) {
        switch operation {
        case .limit(let byteCount): archive.byteCountMax = byteCount
        case .purge(let project):
            shard.checkpoints.pendingRetirements += StoredPiece.requests(
                archive.projects.removeValue(forKey: project)?.serials ?? [])
        case .expire: break
        case .evict(let project, let byteCount):
            archive[project]?.evict(beyond: byteCount, at: shard.time)
            archive.nextExpiry = min(archive.nextExpiry, archive[project]?.nextExpiry ?? .never)
        case .purgeRecent(let project): requests.removeAll(withPrefix: Array(project.utf8) + [0])
        }
    }

    func remember(_ operation: ReceiptOperation, in leaderboard: Leaderboard) {
        let (key, archive, place) = (operation.requestKey, archive, PlayerScope.separatorIndex)
        let isShared = key.count > place && key[place] == PlayerScope.sharingSeparator
        guard archive.byteCountMax > 0 else {
            return rememberInTable(operation, isShared: isShared, project: leaderboard.key.project)
        }
        let digests = digester.digests(of: key, separator: isShared ? key[place] : PlayerScope.separator)
        let origin = RequestPage.Origin(
            incarnation: leaderboard.incarnation, id: leaderboard.key.id, windows: leaderboard.form.windowNames)
        let receipt = RequestPage.Receipt(
            digest: isShared ? digests.sent : digests.scoped ?? digests.sent, time: shard.time, origin: origin,
            fingerprint: operation.fingerprint, player: isShared ? digests.player : 0)
        let archived = archive.requests(of: leaderboard.key.project, horizon: shard.settings.requestHorizon)
        if archived.append(
            receipt, outcome: operation.outcome, byteCountMax: archive.byteCountMax,
            retiring: &shard.checkpoints.pendingRetirements)
        {
            archive.nextExpiry = min(archive.nextExpiry, archived.nextExpiry)
        }
    }

    private func rememberInTable(_ operation: ReceiptOperation, isShared: Bool, project: String) {
        let answer = RequestTable.Answer(
            fingerprint: operation.fingerprint, leaderboard: operation.leaderboard, outcome: Array(operation.outcome))
        var keys = [Array(operation.requestKey)]
        if isShared {
            keys[0][PlayerScope.separatorIndex] = PlayerScope.separator
            keys.append(Array(keys[0][(PlayerScope.separatorIndex + 1)...]))
        }
        for key in keys {
            requests.remember(answer, for: key.withUnsafeBytes { requestName($0, project: project) }, at: shard.time)
        }
    }

    /// When to call `expireRequests`. Any record expires keys, so the delay spares all but idle shards an extra one.
    package var nextRequestExpiry: Timestamp? {
        archive.projects.isEmpty ? nil : max(archive.nextExpiry, shard.time).advanced(by: .seconds(600))
    }

    package func expireRequests(into record: inout RecordBuilder) { changeArchive(.expire, into: &record) }

    /// The bytes that count towards each project's limit.
    package var requestBytes: [String: Int] { archive.projects.mapValues(\.byteCount) }
    package var requestMemoryBytes: Int { requests.memoryBytes + archive.memoryBytes }
}

extension Leaderboard {

    func isSame(as origin: RequestPage.Origin) -> Bool { origin.incarnation == incarnation && origin.id == key.id }

    /// Whether it is the same, or has replaced that one in a clear or an undo.
    func continues(_ origin: RequestPage.Origin) -> Bool {
        if isSame(as: origin) { return true }
        return origin.id == key.id && lineage?.steps.contains { $0.incarnation == origin.incarnation } == true
    }
}
