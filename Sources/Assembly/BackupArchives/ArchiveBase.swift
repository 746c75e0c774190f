import AsyncIO
import BackupStorage
import Leaderboards
import StoragePorts

/// A full backup from which the segments of a timeline are replayed. Times are milliseconds since 1970.
package struct ArchiveBase: Sendable, Codable {
    package struct Check: Sendable, Codable {
        package var time: Int64
        package var failure: String?
    }

    /// The files of an earlier timeline's base, and the segments that lead from it to this timeline.
    struct Inheritance: Sendable, Codable {
        var prefix: String
        var spans: [SegmentSpan]
        /// The only file of its own.
        var control: FileSeal
    }

    package var timeline: Int
    var begun: Int64
    /// The earliest time that it can be restored to.
    package var time: Int64
    /// The segments shipped while it was taken. It is only consistent together with them.
    var segments: ClosedRange<Int>
    var installation: Installation
    package var byteCount: Int
    /// `TimelineState.byteCount` when it began.
    var logByteCount: Int
    /// Only in an encrypted archive: the current pepper, followed by the retired ones.
    var pepper: [UInt8]?
    /// Set for the provisional base that protects a restored node until it has uploaded a full one.
    var inheritance: Inheritance?
    /// Why the base lacks the history.
    var historyFailure: String?
    /// The setting `backup-retention` of the node that took it. Nil from version 0.2.0.
    var retentionSeconds: Int?
    /// Stored in an object of its own.
    package var check: Check?

    var name: String { Self.name(timeline, begun) }
    var prefix: String { BackupArchive.prefix(ofTimeline: timeline) + "base/\(begun)/" }
    /// Better than no backup, but to be replaced as soon as possible.
    var isProvisional: Bool { inheritance != nil || historyFailure != nil }
    var isDamaged: Bool { check?.failure != nil }

    static func name(_ timeline: Int, _ begun: Int64) -> String { "\(zeroPadded(timeline, 6))-\(begun)" }
}

/// A period that can be restored.
package struct ArchiveTimeline: Sendable {
    package let number: Int
    /// The oldest first. Not empty.
    package let bases: [ArchiveBase]
    package let until: Int64
    let end: TimelineState?

    package var source: String { end?.source.name ?? "unknown" }
}

extension BackupArchive {
    /// The timelines that have a base, the one written last at the end.
    package func contents(onDamage: @escaping @Sendable (String) throws -> Void) async throws -> [ArchiveTimeline] {
        try await translated {
            var found: [ArchiveTimeline] = []
            let all = try await bases(onDamage: onDamage)
            for (number, bases) in Dictionary(grouping: all, by: \.timeline) {
                let state = try await end(of: number)?.state
                let until = max(state?.until ?? 0, bases[bases.count - 1].time)
                found.append(ArchiveTimeline(number: number, bases: bases, until: until, end: state))
            }
            func order(_ timeline: ArchiveTimeline) -> (Int64, Int) {
                (min(timeline.until, timeline.replacementTime(among: found) ?? .max), timeline.number)
            }
            return found.sorted { order($0) < order($1) }
        }
    }

    /// By timeline, and then the oldest first. Leaves out those with a damaged description.
    func bases(onDamage: @escaping @Sendable (String) throws -> Void = { _ in }) async throws -> [ArchiveBase] {
        let bases = try await store.list(prefix: "bases/").inParallel(16) { object -> ArchiveBase? in
            var base: ArchiveBase?
            do {
                base = try await document(object.key, as: ArchiveBase.self)
                let check = try await document("checks/\(object.key.dropFirst(6))", as: ArchiveBase.Check.self)
                base?.check = check
            } catch BackupError.damaged(let reason) {
                try onDamage(reason)
            }
            return base
        }
        return bases.compactMap { $0 }.sorted { ($0.timeline, $0.time) < ($1.timeline, $1.time) }
    }

    func upload(_ base: ArchiveBase, _ manifest: BackupManifest, from directory: BackupDirectory) async throws {
        try await BackupDirectory.files(ofFirstRun: manifest).inParallel(4) { file in
            try await store.upload(base.prefix + file.path) { upload in
                try await directory.send(file) { try await upload.write($0) }
            }
        }
        try await store.put(base.prefix + "manifest.json", manifest.encoded())
    }

    func download(_ base: ArchiveBase, to directory: BackupDirectory, say: @escaping @Sendable (String) -> Void)
        async throws
    {
        let prefix = base.inheritance?.prefix ?? base.prefix
        guard let bytes = try await store.get(prefix + "manifest.json") else {
            throw BackupError.damaged("\(prefix)manifest.json is missing")
        }
        var manifest = try BackupManifest(bytes)
        manifest.control = base.inheritance?.control ?? manifest.control
        let files = BackupDirectory.files(ofFirstRun: manifest)
        try directory.reset()
        let progress = TransferProgress("Base", total: files.reduce(0) { $0 + $1.bytes }, say: say)
        try await files.inParallel(8) { file in
            let key = (file == base.inheritance?.control ? base.prefix : prefix) + file.path
            try await directory.receive(file) { write in
                try await store.download(key) { part in
                    try write(part)
                    progress.add(part.count)
                }
            }
        }
        try directory.commit(manifest)
    }
}
