internal import Leaderboards
internal import LogRecords
import ShardModel

/// The reads that a shard needs to tell whether it knows some request keys.
package struct RequestLookup: Hashable, Sendable {
    /// A group of keys in the page with a checksum.
    struct Target: Hashable {
        let page: UInt64
        let group: ChainHash
    }

    /// Serials are only valid in the archive that assigned them, and a reload replaces that.
    fileprivate let owner: RequestArchive.Identity
    fileprivate let project: String
    fileprivate var indexes: [UInt64] = []
    fileprivate var groups: [ProjectRequests.SealedPage: Set<ChainHash>] = [:]
}

/// The result of a `RequestLookup`.
package struct FetchedRequests: Sendable {
    fileprivate let lookup: RequestLookup
    fileprivate var indexes: [UInt64: RequestIndex] = [:]
    fileprivate var receipts: [RequestLookup.Target: [RequestPage.Receipt]] = [:]
}

extension Shard {
    private static let fetchedCountMax = 64

    /// The pieces to load for a question about a request key.
    package func missing(forRequestKey key: [UInt8], project: String) -> [MissingPiece] {
        key.withUnsafeBytes { missing(forRequestKeys: CollectionOfOne($0), project: project) }
    }

    func missingRequests(for batch: SubmissionBatch, at indices: some Collection<Int>, project: String)
        -> [MissingPiece]
    {
        guard indices.contains(where: { !batch.submissions[$0].requestKey.isEmpty }) else { return [] }
        if batch.isFromPlayer {
            // Both forms of each key in one lookup, because a second one might evict the first.
            var keys = SubmissionBatch()
            var slices: [Submission.Slice] = []
            for submission in indices.map({ batch.submissions[$0] }) {
                slices.append(keys.append(batch.text(submission.requestKey)))
                slices.append(keys.append(batch.storedKey(of: submission)))
            }
            return keys.bytes.withUnsafeBytes { bytes in
                missing(forRequestKeys: slices.map { bytes[$0] }, project: project)
            }
        }
        return batch.bytes.withUnsafeBytes { bytes in
            missing(forRequestKeys: indices.lazy.map { bytes[batch.submissions[$0].requestKey] }, project: project)
        }
    }

    private func missing(forRequestKeys keys: some Sequence<UnsafeRawBufferPointer>, project: String) -> [MissingPiece]
    {
        guard let archived = archive.projects[project] else { return [] }
        var lookup = RequestLookup(owner: archive.identity, project: project)
        var isNeeded = false
        for key in keys where !key.isEmpty {
            let digest = archive.digester.digest(of: key)
            guard let numbers = archived.candidates(for: digest) else {
                lookup.indexes = archived.runs.filter { $0.index == nil }.map(\.serial)
                return [.requests(lookup)]
            }
            for number in numbers where archived.unstored[number] == nil {
                let page = archived.pages[number - archived.firstPage]
                // Cached results are fetched again, because installing the others may evict them.
                lookup.groups[page, default: []].insert(digest.group)
                if archive.fetched[.init(page: page.checksum, group: digest.group)] == nil { isNeeded = true }
            }
        }
        return isNeeded ? [.requests(lookup)] : []
    }

    /// Whether the store must still have all pieces of a lookup.
    func isCurrent(_ lookup: RequestLookup) -> Bool {
        guard lookup.owner == archive.identity, let archived = archive.projects[lookup.project] else { return false }
        return Set(lookup.indexes + lookup.groups.keys.map(\.serial)).isSubset(of: archived.serials)
    }

    package func install(_ fetched: FetchedRequests) {
        guard fetched.lookup.owner == archive.identity, let archived = archive.projects[fetched.lookup.project] else {
            return
        }
        for (place, run) in archived.runs.enumerated() where run.index == nil {
            archived.runs[place].index = fetched.indexes[run.serial]
        }
        if archive.fetched.count >= Self.fetchedCountMax { archive.fetched = [:] }
        archive.fetched.merge(fetched.receipts) { $1 }
    }

    /// The unexpired receipt of a key: the leaderboard's own if it has one, or else the newest of its project.
    ///
    /// Throws if a piece isn't loaded, so that a key that wasn't read is never taken for a new one.
    func archivedReceipt(of key: UnsafeRawBufferPointer, in leaderboard: Leaderboard, at now: Timestamp)
        throws(Refusal) -> RequestPage.Receipt?
    {
        guard let archived = archive.projects[leaderboard.key.project] else { return nil }
        let digest = archive.digester.digest(of: key)
        guard let numbers = archived.candidates(for: digest) else { throw .objection(.busy) }
        var found = archived.open.receipts(of: digest)
        for number in numbers {
            let page = archived.pages[number - archived.firstPage]
            let target = RequestLookup.Target(page: page.checksum, group: digest.group)
            guard let receipts = archived.unstored[number]?.receipts(of: digest) ?? archive.fetched[target] else {
                throw .objection(.busy)
            }
            found += receipts.filter { $0.digest.element == digest.element }
        }
        if found.isEmpty { return nil }
        found = found.filter { now < $0.time.advanced(by: settings.requestHorizon) }.sorted { $0.time < $1.time }
        // A partial restore has rolled these scores back, so they count when they are sent again.
        let absences = leaderboard.absences
        found.removeAll { absences.include($0.time) && leaderboard.isSame(as: $0.origin) }
        return found.last { leaderboard.isSame(as: $0.origin) } ?? found.last
    }
}

extension LeaderboardLoader {
    /// Blocks.
    package func fetch(_ lookup: RequestLookup) throws(LoadError) -> FetchedRequests {
        var fetched = FetchedRequests(lookup: lookup)
        for serial in lookup.indexes { fetched.indexes[serial] = try requestIndex(serial) }
        for (sealed, groups) in lookup.groups {
            let page = try requestPage(sealed)
            for group in groups {
                fetched.receipts[.init(page: sealed.checksum, group: group)] = page.receipts(
                    of: RequestDigest(group: group, element: 0), wholeGroup: true)
            }
        }
        return fetched
    }
}
