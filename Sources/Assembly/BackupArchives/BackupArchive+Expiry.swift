import AsyncIO
import BackupStorage
import StoragePorts

/// Which bases the retention period no longer needs.
///
/// A timeline's anchor is its newest good base from before the period. Every moment since then can be restored without
/// its older bases, and without the timelines that ended before it.
struct ArchiveRetention {
    /// The time of the newest anchor.
    private(set) var horizon: Int64?
    private(set) var kept: [ArchiveBase] = []
    private(set) var expired: [ArchiveBase] = []

    /// - Parameters:
    ///   - bases: by timeline, and then the oldest first
    ///   - seconds: the period for the timeline `own`. Others keep a longer one that their writers had set.
    init(_ bases: [ArchiveBase], own: Int, seconds: Int, at now: Int64, needsCheck: Bool) {
        let timelines = Dictionary(grouping: bases, by: \.timeline).sorted { $0.key < $1.key }
        let longest = timelines.filter { $0.key != own }.compactMap { $0.value.last?.retentionSeconds }.max() ?? 0
        let good = bases.filter { !$0.isProvisional && !$0.isDamaged && ($0.check != nil || !needsCheck) }
        for (number, members) in timelines {
            let start = now - Int64(number == own ? seconds : max(seconds, longest)) * 1000
            let newest = members.last { !MachineTime.isAhead($0.time) }?.time ?? 0
            let anchor = good.last {
                $0.time <= start
                    && ($0.timeline == number || (number != own && $0.timeline > number && $0.time >= newest))
            }
            let count = anchor.map { anchor in members.prefix { $0.name != anchor.name }.count } ?? 0
            expired += members.prefix(count)
            kept += members.dropFirst(count)
            if let anchor { horizon = max(horizon ?? 0, anchor.time) }
        }
    }

    /// Whether an unused object of another timeline can go. One from a wrong clock would otherwise stay for years.
    func outdates(_ time: Int64) -> Bool { horizon.map { time < $0 || MachineTime.isAhead(time) } ?? false }
}

extension BackupArchive {
    /// Deletes the descriptions of expired bases, and then whatever no description needs. So a kill leaves only unused
    /// objects, which the next run deletes.
    ///
    /// - Parameters:
    ///   - own: the timeline that this node ships
    ///   - listedAt: a time before the bases were listed; uploads that began later are left alone
    func expire(_ retention: ArchiveRetention, own: Int, listedAt: Int64) async throws {
        // A later timeline means that another node considers the location its own.
        for timeline in try await timelines() where timeline > own {
            if try await end(of: timeline) != nil { throw BackupError.refused("the location has a second writer") }
        }
        for base in retention.expired { try await store.delete("bases/" + base.name) }
        for timeline in try await timelines() {
            let prefix = Self.prefix(ofTimeline: timeline)
            let kept = retention.kept.filter { $0.timeline == timeline }
            for folder in try await store.directories(in: prefix + "base/") {
                guard let begun = Int64(folder), timeline == own ? begun < listedAt : retention.outdates(begun),
                    !kept.contains(where: { $0.begun == begun })
                else { continue }
                for kind in ["bases/", "checks/"] { try await store.delete(kind + ArchiveBase.name(timeline, begun)) }
                try await delete(prefix + "base/\(folder)/")
            }
            if let first = kept.map(\.segments.lowerBound).min() {
                try await delete(prefix + "log/", below: Self.key(ofSegment: first, in: timeline))
            } else if timeline != own, let end = try await end(of: timeline), retention.outdates(end.state.until) {
                try await store.abortUploads(in: prefix)
                try await delete(prefix)
            }
        }
        try await store.abortUploads(in: Self.prefix(ofTimeline: own) + "base/")
    }

    /// A kill leaves a temporary file in a directory. S3 takes a segment in one request, so nothing is left there.
    func removeUnfinishedSegment(after state: TimelineState) async throws {
        if location.hasPrefix("s3://") { return }
        try await store.abortUploads(
            in: String(Self.key(ofSegment: state.segment + 1, in: state.timeline).dropLast(10)))
    }

    private func delete(_ prefix: String, below limit: String? = nil) async throws {
        var last: String?
        while true {
            let page = try await store.page(prefix: prefix, after: last)
            let keys = page.objects.map(\.key).filter { key in limit.map { key < $0 } ?? true }
            try await keys.inParallel(4) { try await store.delete($0) }
            guard page.isTruncated, keys.count == page.objects.count else { return }
            last = keys.last
        }
    }
}
