internal import Leaderboards
import ShardModel

/// The reads that a shard needs to tell whether it knows some request keys.
struct RequestLookup: Hashable, Sendable {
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
struct FetchedRequests: Sendable {
    fileprivate let lookup: RequestLookup
    fileprivate var indexes: [UInt64: RequestIndex] = [:]
    fileprivate var receipts: [RequestLookup.Target: [RequestPage.Receipt]] = [:]
}

extension IdempotencyKeys {
    private static let fetchedCountMax = 64

    /// The pieces to load for a question about a request key.
    package func missing(forRequestKey key: [UInt8], project: String) -> [MissingPiece] {
        key.isEmpty ? [] : missing([key.withUnsafeBytes { digester.digests(of: $0) }], project: project)
    }

    func missingRequests(for batch: SubmissionBatch, at indices: some Collection<Int>, project: String)
        -> [MissingPiece]
    {
        guard indices.contains(where: { !batch.submissions[$0].requestKey.isEmpty }), let archived = archive[project]
        else { return [] }
        var keys: [KeyDigests] = []
        batch.bytes.withUnsafeBytes { bytes in
            for index in indices where !batch.submissions[index].requestKey.isEmpty {
                var key = bytes[batch.submissions[index].requestKey]
                if batch.isFromPlayer { key = .init(digester.scope(key, of: bytes[batch.submissions[index].user])) }
                let digests = digester.digests(of: key)
                if archived.mayHaveSealed(digests) { keys.append(digests) }
            }
        }
        return keys.isEmpty ? [] : missing(keys, project: project)
    }

    /// One lookup for all keys, because a second one might evict the first.
    private func missing(_ keys: [KeyDigests], project: String) -> [MissingPiece] {
        guard let archived = archive[project] else { return [] }
        var lookup = RequestLookup(owner: archive.identity, project: project)
        var isNeeded = false
        for digest in keys.map(\.sent) + keys.compactMap(\.scoped) {
            guard let numbers = archived.candidates(for: digest) else {
                lookup.indexes = archived.runs.filter { $0.index == nil }.map(\.serial)
                return [.lookup(AnyPieceLookup(base: lookup))]
            }
            for number in numbers where archived.unstored[number] == nil {
                let page = archived.pages[number - archived.firstPage]
                // Cached results are fetched again, because installing the others may evict them.
                lookup.groups[page, default: []].insert(digest.group)
                if archive.fetched[.init(page: page.checksum, group: digest.group)] == nil { isNeeded = true }
            }
        }
        return isNeeded ? [.lookup(AnyPieceLookup(base: lookup))] : []
    }

    /// Whether the store must still have all pieces of a lookup.
    fileprivate func isCurrent(_ lookup: RequestLookup) -> Bool {
        guard lookup.owner == archive.identity, let archived = archive.projects[lookup.project] else { return false }
        return Set(lookup.indexes + lookup.groups.keys.map(\.serial)).isSubset(of: archived.serials)
    }

    fileprivate func install(_ fetched: FetchedRequests) {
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
        guard let archived = archive[leaderboard.key.project] else { return nil }
        let digests = digester.digests(of: key)
        var found = try receipts(of: digests.sent, in: archived)
        if let scoped = digests.scoped {
            found = try found.filter { $0.player == digests.player } + receipts(of: scoped, in: archived)
        }
        if found.isEmpty { return nil }
        found = found.filter { now < $0.time.advanced(by: shard.settings.requestHorizon) }
        // Within a millisecond, the server's receipt is the later one: a player shares only unused keys.
        found.sort { ($0.time, $1.player) < ($1.time, $0.player) }
        // A partial restore has rolled these scores back, so they count when they are sent again.
        let absences = leaderboard.absences
        found.removeAll { absences.include($0.time) && leaderboard.isSame(as: $0.origin) }
        return found.last { leaderboard.continues($0.origin) } ?? found.last
    }

    private func receipts(of digest: RequestDigest, in archived: ProjectRequests) throws(Refusal)
        -> [RequestPage.Receipt]
    {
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
        return found
    }
}

extension LeaderboardLoader {
    /// Blocks.
    fileprivate func fetch(_ lookup: RequestLookup) throws(LoadError) -> FetchedRequests {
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

extension RequestLookup: PieceLookup {
    func isCurrent(in shard: Shard) -> Bool { shard.idempotencyKeys.isCurrent(self) }

    func fetch(with loader: LeaderboardLoader) throws(LoadError) -> @Sendable (Shard) -> Void {
        let fetched = try loader.fetch(self)
        return { $0.idempotencyKeys.install(fetched) }
    }
}
