import AsyncIO
import StoragePorts

/// Which bases the retention period no longer needs.
struct ArchiveRetention {
    /// The newest good base from before the period. Every moment since then can be restored without older ones.
    let anchor: ArchiveBase?
    let kept: [ArchiveBase]
    let expired: [ArchiveBase]

    /// - Parameter bases: the oldest first
    init(_ bases: [ArchiveBase], from start: Int64, needsCheck: Bool) {
        let index = bases.lastIndex {
            $0.time <= start && !$0.isProvisional && !$0.isDamaged && ($0.check != nil || !needsCheck)
        }
        anchor = index.map { bases[$0] }
        kept = Array(bases.dropFirst(index ?? 0))
        expired = Array(bases.prefix(index ?? 0))
    }
}

extension BackupArchive {
    /// Deletes the descriptions of expired bases, and then whatever no description needs. So a kill leaves only unused
    /// objects, which the next run deletes.
    ///
    /// - Parameters:
    ///   - own: the timeline that this node ships
    ///   - listedAt: a time before the bases were listed; uploads that began later are left alone
    func expire(_ retention: ArchiveRetention, own: Int, listedAt: Int64) async throws {
        for base in retention.expired { try await store.delete("bases/" + base.name) }
        let horizon = retention.anchor?.time ?? 0
        for timeline in try await timelines() {
            let prefix = Self.prefix(ofTimeline: timeline)
            let kept = retention.kept.filter { $0.timeline == timeline }
            for folder in try await store.directories(in: prefix + "base/") {
                guard let begun = Int64(folder), begun < (timeline == own ? listedAt : horizon),
                    !kept.contains(where: { $0.begun == begun })
                else { continue }
                for kind in ["bases/", "checks/"] { try await store.delete(kind + ArchiveBase.name(timeline, begun)) }
                try await delete(prefix + "base/\(folder)/")
            }
            if let first = kept.map(\.segments.lowerBound).min() {
                try await delete(prefix + "log/", below: Self.key(ofSegment: first, in: timeline))
            } else if timeline != own, let end = try await end(of: timeline), end.state.until < horizon {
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
