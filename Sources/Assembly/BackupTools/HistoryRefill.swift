import BackupArchives
import BackupStorage
import ControlDatabase
import ControlPlane
import Cryptography
import EventHistories
import Events
import Foundation
import Leaderboards
import Logging
import NodeCalls
import NodeRuntime
package import NodeSettings
import NodeStorage
import SQLDatabases
import ShardEngine
import ShardModel
import StoragePorts
import Tenancy

/// Makes events of the records that a backup still has, and a history has missed.
package struct HistoryRefill {
    private let backup: BackupDirectory
    private let manifest: BackupManifest
    private let history: SQLHistory
    private let projects: AccessDirectory
    /// When people were erased, by project and digest.
    private var erasures: [String: [String: Timestamp]] = [:]

    /// How many events are stored in one transaction.
    private static let eventCountMax = 5000

    /// Fills the gaps in the history that the settings name. Returns whether no gap is left.
    package static func run(
        from location: String, settings: Settings, say: @escaping @Sendable (String) -> Void
    ) async throws -> Bool {
        let archive = try BackupArchive.open(location, key: settings.backup.key)
        if archive == nil { _ = try BackupDirectory(location).existingManifest() }
        let directory = try DataDirectory(existing: settings)
        return try await Closer.closing { closer in
            let history = try await directory.openHistory(settings)
            closer.add { await history.close() }
            let control = try await directory.openControlStore(settings)
            closer.add { await control.close() }
            let projects = AccessDirectory(store: control, logger: Logger(label: "laurel"))
            try await projects.refresh()
            let gaps = try await history.gaps()
            if gaps.isEmpty { say("The history has no gaps.") }
            guard let archive else {
                let backup = BackupDirectory(location)
                let manifest = try backup.existingManifest()
                let refill = Self(backup: backup, manifest: manifest, history: history, projects: projects)
                return try await refill.fill(gaps, say)
            }
            let timelines = try await archive.contents { say("Warning: \($0)") }
            if timelines.isEmpty { throw BackupError.refused("\(location) has no backup") }
            let path = directory.path + "/refill"
            defer { try? FileManager.default.removeItem(atPath: path) }
            var isComplete = true
            for (time, gaps) in Dictionary(grouping: gaps, by: { base(for: $0, in: timelines).time }).sorted(by: {
                $0.key < $1.key
            }) {
                let end = gaps.map(\.at).reduce(Timestamp(milliseconds: time), max)
                let backup = BackupDirectory(path)
                let manifest = try await archive.fetch(base(for: gaps[0], in: timelines), to: backup, at: end, say: say)
                let refill = Self(backup: backup, manifest: manifest, history: history, projects: projects)
                if try await !refill.fill(gaps, say) { isComplete = false }
            }
            return isComplete
        }
    }

    /// The last base before a gap, in the timeline of that time: after a restore, the numbers of records repeat.
    private static func base(for gap: ShardGap, in timelines: [ArchiveTimeline]) -> ArchiveBase {
        let start = gap.gap.period?.lowerBound.milliseconds
        let bases = (timelines.last { $0.bases[0].time <= start ?? gap.at.milliseconds } ?? timelines[0]).bases
        return bases.last { $0.time < start ?? .min && $0.check?.failure == nil } ?? bases[0]
    }

    private func fill(_ gaps: [ShardGap], _ say: (String) -> Void) async throws -> Bool {
        var refill = self
        var isComplete = true
        for gap in gaps {
            let records = "shard \(gap.shard), records \(gap.gap.records.lowerBound) to \(gap.gap.records.upperBound)"
            do {
                let count = try await refill.fill(gap)
                say("\(records): \(count) events")
            } catch let error as BackupError {
                isComplete = false
                say("\(records): \(error)")
            }
        }
        return isComplete
    }

    /// Returns how many events it has added.
    private mutating func fill(_ gap: ShardGap) async throws -> Int {
        if gap.gap.reason == .unreadable { throw BackupError.refused("these records couldn't be decoded") }
        guard gap.gap.reason == .cut else {
            throw BackupError.refused("the log has since diverged, so no backup matches")
        }
        let (first, last) = (gap.gap.records.lowerBound, gap.gap.records.upperBound)
        guard let shard = manifest.shards.first(where: { $0.shard == gap.shard.number }),
            let end = shard.end?.number, end >= first
        else { throw BackupError.refused("the backup is older") }
        let records = try ShardHistory(shard, to: .record(min(last, end)), reading: first, in: backup)
        try records.checkFiles()
        var boards = try records.openCheckpoint()?.feedBoards() ?? FeedBoards()
        var rest: ShardGap? = gap
        var (events, erased, count) = ([FeedEvent](), [ErasedUser](), 0)
        var plays: [Play] = []
        while let entry = try records.next(), let gap = rest {
            var decoder = EventDecoder(entry, onlyScoresOf: gap.gap.project.map { [$0] }, projects)
            // Only plain sets arrive without an announcement.
            try await decoder.decode(&boards) { _ in nil }
            _ = boards.takeChanges()
            let number = entry.record.number
            if number < first { continue }
            for user in decoder.erased { events.forget(user) }
            if gap.gap.project == nil { erased += decoder.erased }
            events += decoder.events
            plays += decoder.plays
            guard max(events.count, plays.count) >= Self.eventCountMax || number == min(last, end) else { continue }
            for project in Set(events.map(\.key.project) + plays.map(\.key.project)) where erasures[project] == nil {
                erasures[project] = try await history.erasures(in: project, after: .start)
            }
            let kept = events.compactMap(withoutErased)
            plays.removeAll { isErased($0.user, of: $0.key, since: $0.arrivedAt) }
            var tally = PlayTally()
            tally.add(plays, at: entry.position, zone: projects.timeZone)
            guard
                try await history.fill(
                    gap, through: number, with: kept, tally, erasing: erased, at: SystemClock().now())
            else { throw BackupError.refused("the gap has already been filled") }
            count += kept.count
            rest = gap.rest(after: number)
            (events, plays, erased) = ([], [], [])
        }
        if rest != nil { throw BackupError.refused("\(count) events; the backup ends with record \(end)") }
        return count
    }

    // MARK: Erased people

    /// Removes people who were erased after the event. The history has their digests.
    private func withoutErased(_ event: FeedEvent) -> FeedEvent? {
        var rest = event
        for name in event.people where isErased(name, of: event.key, since: event.at) && rest.forget(name) {
            return nil
        }
        return rest
    }

    private func isErased(_ name: [UInt8], of key: LeaderboardKey, since time: Timestamp) -> Bool {
        guard let known = erasures[key.project], !known.isEmpty else { return false }
        return known[SHA256.digest(of: name).bytes.hexadecimal].map { time <= $0 } ?? false
    }
}
