internal import Leaderboards
import ShardModel

/// One project's archived request keys in a shard: a queue of sealed pages, their indexes, and the open page.
///
/// Pages are the same on all replicas. Serials, runs and what is in memory are not, and affect no outcome.
/// Invariant: the runs cover consecutive pages, and each sealed page is in one.
final class ProjectRequests {
    struct SealedPage: Hashable {
        let checksum: UInt64
        let byteCount: Int
        var expiresAt: Timestamp
        /// 0 until it is first handed to the store.
        var serial: UInt64 = 0
    }

    /// Consecutive pages with one index.
    struct IndexedPages {
        let pages: Range<Int>
        /// Nil while it is only on disk.
        var index: RequestIndex?
        var serial: UInt64 = 0
        var isStored = false
        /// The `scopeBit`s that its keys may have. Not stored.
        var scopes = UInt8.max

        /// Not inlined, because the caller would copy the index.
        @inline(never)
        func mayHave(_ groupHash: UInt64) -> Bool { index?.hasEntry(near: groupHash) ?? true }
    }

    /// How long an evicted page stays readable, for retries whose age was checked just before.
    static let evictionGrace = Duration.seconds(60)
    /// A page expires with its newest key, so this bounds how long its oldest one outlives the horizon.
    private static let pageMillisecondsMax: Int64 = 3_600_000
    /// A page pays for merging this many times its entries. Each entry is merged at most 16 times.
    private static let mergeFactor = 32

    let horizon: Duration
    var open = RequestPage()
    var pages: [SealedPage] = []
    /// The number of `pages[0]`.
    var firstPage = 0
    /// By number: sealed pages that the store doesn't have yet.
    var unstored: [Int: RequestPage] = [:]
    var runs: [IndexedPages] = [] { didSet { absentGroups = .init(repeating: nil) } }
    /// How many of the first pages were evicted.
    var evictedCount = 0
    /// The size of the other sealed pages.
    var byteCount = 0
    /// When the last evicted key would have expired.
    var incompleteUntil = Timestamp(milliseconds: .min)
    /// Leaderboards whose keys arrived before them. A division must pass those keys on too.
    var expectedIDs: Set<String> = []
    /// For each scope, the last group that no run had.
    private var absentGroups = InlineArray<2, ChainHash?>(repeating: nil)
    /// Of the run that starts at this page and the next one. Both stay in use until it is complete.
    private var merge: (firstPage: Int, state: RequestIndex.Merge)?

    init(horizon: Duration) { self.horizon = horizon }

    var unstoredBytes: Int { unstored.values.reduce(0) { $0 + $1.memoryBytes } }

    var memoryBytes: Int {
        let own = 320 + open.memoryBytes + unstoredBytes + pages.capacity * MemoryLayout<SealedPage>.stride
        return runs.reduce(own + (merge?.state.result.memoryBytes ?? 0)) {
            $0 + MemoryLayout<IndexedPages>.stride + ($1.index?.memoryBytes ?? 0)
        }
    }

    /// The numbers of the sealed pages that may have a key. Nil if an index isn't in memory.
    func candidates(for digest: RequestDigest) -> [Int]? {
        guard mayHaveSealed(digest) else { return [] }
        var found: [Int] = []
        for run in runs where run.scopes & digest.scopeBit != 0 {
            guard let index = run.index else { return nil }
            index.forEach(near: digest.groupHash) {
                let page = run.pages.lowerBound + $0.page
                if digest.matches($0.hash), pages.indices.contains(page - firstPage) { found.append(page) }
            }
        }
        return found
    }

    /// False if no page has the key, as is usual.
    func mayHave(_ key: KeyDigests) -> Bool {
        mayHaveSealed(key) || open.mayHave(key.sent) || key.scoped.map { open.mayHave($0) } == true
    }

    func mayHaveSealed(_ key: KeyDigests) -> Bool {
        mayHaveSealed(key.sent) || key.scoped.map { mayHaveSealed($0) } == true
    }

    private func mayHaveSealed(_ digest: RequestDigest) -> Bool {
        let scope = digest.isScoped ? 1 : 0
        if absentGroups[scope] == digest.group { return false }
        for place in runs.indices where runs[place].scopes & digest.scopeBit != 0 {
            if runs[place].mayHave(digest.groupHash) { return true }
        }
        absentGroups[scope] = digest.group
        return false
    }

    /// Returns whether the receipt starts a page. Only then can `nextExpiry` become earlier.
    func append(
        _ receipt: RequestPage.Receipt, outcome: UnsafeRawBufferPointer, byteCountMax: Int,
        retiring retired: inout [StoredPiece]
    ) -> Bool {
        // Small pages keep a quiet project's memory low, and large ones a busy project's list short.
        let pageByteCount = min(max(byteCount / 64, 8 << 10), 128 << 10)
        if !open.isEmpty, !open.continues(receipt.digest, at: receipt.time),
            open.byteCount >= pageByteCount
                || open.oldest.milliseconds + Self.pageMillisecondsMax <= receipt.time.milliseconds
        {
            add(open, checksum: open.checksum, retiring: &retired)
            open = pageByteCount > 8 << 10 ? RequestPage(sizedLike: open) : RequestPage()
            evict(beyond: byteCountMax, at: receipt.time)
        }
        let isFirst = open.isEmpty
        open.append(receipt, outcome: outcome)
        return isFirst
    }

    /// Adds a sealed page.
    func add(_ page: RequestPage, checksum: UInt64, retiring retired: inout [StoredPiece]) {
        let number = firstPage + pages.count
        pages.append(
            SealedPage(checksum: checksum, byteCount: page.byteCount, expiresAt: page.newest.advanced(by: horizon)))
        unstored[number] = page
        byteCount += page.byteCount
        let index = RequestIndex(hashes: page.hashes)
        runs.append(IndexedPages(pages: number..<(number + 1), index: index, scopes: page.scopes))
        mergeRuns(budget: Self.mergeFactor * max(index.count, 1024), retiring: &retired)
    }

    /// Runs merge like the digits of a binary counter. A large merge is spread over the next pages.
    private func mergeRuns(budget: Int, retiring retired: inout [StoredPiece]) {
        var budget = budget
        while var current = merge.take() ?? nextMerge(),
            let place = runs.lastIndex(where: { $0.pages.lowerBound == current.firstPage })
        {
            guard current.state.advance(within: &budget) else {
                merge = current
                return
            }
            let (older, newer) = (runs[place], runs.remove(at: place + 1))
            retired += StoredPiece.requests([older.serial, newer.serial])
            runs[place] = IndexedPages(
                pages: older.pages.lowerBound..<newer.pages.upperBound, index: current.state.result,
                scopes: older.scopes | newer.scopes)
        }
    }

    private func nextMerge() -> (firstPage: Int, state: RequestIndex.Merge)? {
        for (first, second) in zip(runs, runs.dropFirst()) {
            guard let older = first.index, let newer = second.index, older.pageCount <= newer.pageCount,
                older.count + newer.count <= RequestIndex.countMax,
                older.pageCount + newer.pageCount <= RequestIndex.pageCountMax
            else { continue }
            return (first.pages.lowerBound, RequestIndex.Merge(older, newer))
        }
        return nil
    }

    func evict(beyond byteCountMax: Int, at now: Timestamp) {
        while byteCount > byteCountMax {
            let page = pages[evictedCount]
            incompleteUntil = max(incompleteUntil, page.expiresAt)
            pages[evictedCount].expiresAt = min(page.expiresAt, now.advanced(by: Self.evictionGrace))
            byteCount -= page.byteCount
            evictedCount += 1
        }
    }

    /// When `expire` next has something to do.
    var nextExpiry: Timestamp {
        if open.isEmpty { return pages.first?.expiresAt ?? incompleteUntil }
        return min(pages.first?.expiresAt ?? .never, open.newest.advanced(by: horizon))
    }

    /// Drops expired pages. Returns whether there is anything left to remember.
    func expire(at now: Timestamp, retiring retired: inout [StoredPiece]) -> Bool {
        let count = pages.firstIndex { $0.expiresAt > now } ?? pages.count
        retired += StoredPiece.requests(pages[..<count].map(\.serial))
        for place in 0..<count {
            if place >= evictedCount { byteCount -= pages[place].byteCount }
            unstored[firstPage + place] = nil
        }
        pages.removeFirst(count)
        firstPage += count
        evictedCount = max(evictedCount - count, 0)
        while let run = runs.first, run.pages.upperBound <= firstPage {
            if merge?.firstPage == run.pages.lowerBound { merge = nil }
            retired += StoredPiece.requests([runs.removeFirst().serial])
        }
        if !open.isEmpty, open.newest.advanced(by: horizon) <= now { open = RequestPage() }
        return nextExpiry > now
    }

    var serials: [UInt64] { pages.map(\.serial) + runs.map(\.serial) }
}
