package import Leaderboards
import ShardModel

// How request keys enter and leave the archive.
extension Shard {
    /// A shard with fewer keys keeps them in its `RequestTable`, which all versions read.
    private static let tableCountMax = 64

    /// Call this before a keyed submission is logged.
    func prepareArchive(into record: inout RecordBuilder) {
        guard archive.byteCountMax != settings.requestByteCountMax, usesCurrentLog,
            archive.isInUse || requests.count >= Self.tableCountMax
        else { return }
        changeArchive(.limit(byteCount: settings.requestByteCountMax), into: &record)
    }

    func changeArchive(_ operation: RequestArchiveOperation, into record: inout RecordBuilder) {
        begin(.requestArchive, in: &record)
        operation.write(to: &record.writer)
        apply(operation)
    }

    func apply(_ operation: RequestArchiveOperation) {
        switch operation {
        case .limit(let byteCount): archive.byteCountMax = byteCount
        case .purge(let project):
            pendingRetirements += StoredPiece.requests(archive.projects.removeValue(forKey: project)?.serials ?? [])
        case .expire: break
        }
    }

    func remember(
        _ outcome: SubmissionOutcome, of operation: SubmissionOperation, in leaderboard: Leaderboard, project: String
    ) {
        let separator = PlayerScope.separatorIndex
        if operation.requestKey.count > separator, operation.requestKey[separator] == PlayerScope.sharingSeparator {
            var own = Array(operation.requestKey)
            own[separator] = UInt8(ascii: " ")
            for key in [own, Array(own[(separator + 1)...])] {
                key.withUnsafeBytes { key in
                    var copy = operation
                    copy.requestKey = key
                    remember(outcome, of: copy, in: leaderboard, project: project)
                }
            }
            return
        }
        var writer = ByteWriter(capacity: 128)
        outcome.write(to: &writer, windows: leaderboard.form.definition.windows)
        guard archive.byteCountMax > 0 else {
            let answer = RequestTable.Answer(
                fingerprint: operation.fingerprint, leaderboard: operation.leaderboard, outcome: writer.bytes)
            return requests.remember(answer, for: requestName(operation.requestKey, project: project), at: time)
        }
        let receipt = RequestPage.Receipt(
            digest: archive.digester.digest(of: operation.requestKey), time: time, origin: origin(of: leaderboard),
            fingerprint: operation.fingerprint, outcome: writer.bytes)
        let archived = archive.requests(of: project, horizon: settings.requestHorizon)
        archived.append(receipt, byteCountMax: archive.byteCountMax, retiring: &pendingRetirements)
        archive.nextExpiry = min(archive.nextExpiry, archived.nextExpiry)
    }

    private func origin(of leaderboard: Leaderboard) -> RequestPage.Origin {
        let windows = leaderboard.form.definition.windows
        if let last = archive.lastOrigin, leaderboard.isSame(as: last),
            last.windows.elementsEqual(windows, by: { $0 == $1.name })
        {
            return last
        }
        let origin = RequestPage.Origin(
            incarnation: leaderboard.incarnation, id: leaderboard.key.id, windows: windows.map(\.name))
        archive.lastOrigin = origin
        return origin
    }

    /// When to call `expireRequests`. Any record expires keys, so the delay spares all but idle shards an extra one.
    package var nextRequestExpiry: Timestamp? {
        archive.projects.isEmpty ? nil : max(archive.nextExpiry, time).advanced(by: .seconds(600))
    }

    package func expireRequests(into record: inout RecordBuilder) { changeArchive(.expire, into: &record) }

    /// The bytes that count towards each project's limit.
    package var requestBytes: [String: Int] { archive.projects.mapValues(\.byteCount) }
    package var requestMemoryBytes: Int { requests.memoryBytes + archive.memoryBytes }
}

extension Leaderboard {
    /// Unlike the number, this stays the same in another shard.
    var incarnation: UInt64 { seed &+ UInt64(bitPattern: createdAt.milliseconds) }

    func isSame(as origin: RequestPage.Origin) -> Bool { origin.incarnation == incarnation && origin.id == key.id }
}
