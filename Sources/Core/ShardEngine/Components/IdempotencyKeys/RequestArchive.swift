internal import Leaderboards
import ShardModel

/// The request keys of a shard that has more than a few: on disk, behind indexes in memory (docs/internals/shards.md).
///
/// In a shard's manifest, from version 7 on:
///
///   varint  limit in bytes
///   varint  projects, sorted, then for each:
///             run name, i64 incomplete until, varint expected leaderboards, for each run id; the open page
///             varint first page, varint evicted pages, varint pages, for each: u64 checksum, varint bytes, i64 expiry
///             varint runs, for each: varint pages
///
/// The manifest lists the serials separately, in the same order, because they differ between stores.
final class RequestArchive {
    final class Identity: Hashable, Sendable {
        static func == (left: Identity, right: Identity) -> Bool { left === right }
        func hash(into hasher: inout Hasher) { hasher.combine(ObjectIdentifier(self)) }
    }

    let identity = Identity()
    /// The limit for each project. While it is 0, new keys go to the `RequestTable`.
    var byteCountMax = 0
    var projects: [String: ProjectRequests] = [:] { didSet { lastRequests = nil } }
    /// The last result of the subscript.
    private var lastRequests: ProjectRequests?
    private var lastProject = ""
    /// Nothing expires before this.
    var nextExpiry = Timestamp.never
    /// The results of the last few reads from disk.
    var fetched: [RequestLookup.Target: [RequestPage.Receipt]] = [:]

    var isInUse: Bool { byteCountMax > 0 || !projects.isEmpty }
    var sorted: [(key: String, value: ProjectRequests)] { projects.sorted { $0.key < $1.key } }
    var serials: [UInt64] { sorted.flatMap(\.value.serials) }

    var memoryBytes: Int {
        let cache = fetched.values.reduce(0) { $0 + 64 + $1.count * 192 }
        return projects.values.reduce(cache) { $0 + $1.memoryBytes }
    }

    subscript(project: String) -> ProjectRequests? {
        if let lastRequests, lastProject == project { return lastRequests }
        (lastProject, lastRequests) = (project, projects[project])
        return lastRequests
    }

    /// Adds the project if it has no keys yet.
    func requests(of project: String, horizon: Duration) -> ProjectRequests {
        if let known = self[project] { return known }
        let added = ProjectRequests(horizon: horizon)
        projects[project] = added
        return added
    }

    func expire(at now: Timestamp, retiring retired: inout [StoredPiece]) {
        guard nextExpiry <= now else { return }
        for project in projects.filter({ $0.value.nextExpiry <= now }).keys.sorted()
        where projects[project]?.expire(at: now, retiring: &retired) == false {
            projects[project] = nil
        }
        nextExpiry = projects.values.lazy.map(\.nextExpiry).min() ?? .never
    }

    /// Writes nothing unless the archive is in use, so that hashes agree with those of older versions.
    ///
    /// - Parameter withRuns: false to write only what all replicas have in common
    func write(to writer: inout ByteWriter, withRuns: Bool) {
        guard isInUse else { return }
        writer.writeVarint(UInt64(byteCountMax))
        writer.writeVarint(UInt64(projects.count))
        for (project, requests) in sorted {
            writer.writeRun(project)
            writer.write(requests.incompleteUntil.milliseconds)
            writer.writeRuns(requests.expectedIDs.sorted())
            requests.open.write(to: &writer)
            writer.writeVarint(UInt64(requests.firstPage))
            writer.writeVarint(UInt64(requests.evictedCount))
            writer.writeVarint(UInt64(requests.pages.count))
            for page in requests.pages {
                writer.write(page.checksum)
                writer.writeVarint(UInt64(page.byteCount))
                writer.write(page.expiresAt.milliseconds)
            }
            guard withRuns else { continue }
            writer.writeVarint(UInt64(requests.runs.count))
            for run in requests.runs { writer.writeVarint(UInt64(run.pages.count)) }
        }
    }

    func read(from reader: inout ByteReader, serials: [UInt64], horizon: Duration) throws(ByteReader.Problem) {
        var serials = serials[...]
        byteCountMax = try reader.readCount(atMost: .max)
        for _ in try reader.readIndices() {
            let requests = ProjectRequests(horizon: horizon)
            projects[try reader.readString()] = requests
            requests.incompleteUntil = Timestamp(milliseconds: try reader.read())
            for _ in try reader.readIndices() { requests.expectedIDs.insert(try reader.readString()) }
            requests.open = try RequestPage(from: &reader)
            try requests.readPages(from: &reader, serials: &serials)
            try requests.readRuns(from: &reader, serials: &serials)
            nextExpiry = min(nextExpiry, requests.nextExpiry)
        }
        guard serials.isEmpty else { throw .invalid("serials of request keys") }
    }
}

extension ProjectRequests {
    fileprivate func readPages(from reader: inout ByteReader, serials: inout ArraySlice<UInt64>)
        throws(ByteReader.Problem)
    {
        firstPage = try reader.readCount(atMost: 1 << 60)
        evictedCount = try reader.readCount(atMost: serials.count)
        for _ in 0..<(try reader.readCount(atMost: serials.count)) {
            pages.append(
                SealedPage(
                    checksum: try reader.read(), byteCount: try reader.readCount(atMost: 1 << 30),
                    expiresAt: Timestamp(milliseconds: try reader.read()), serial: serials.removeFirst()))
        }
        guard evictedCount <= pages.count else { throw .invalid("evicted pages") }
        byteCount = pages[evictedCount...].reduce(0) { $0 + $1.byteCount }
    }

    fileprivate func readRuns(from reader: inout ByteReader, serials: inout ArraySlice<UInt64>)
        throws(ByteReader.Problem)
    {
        var counts: [Int] = []
        for _ in 0..<(try reader.readCount(atMost: serials.count)) {
            counts.append(try reader.readCount(atMost: RequestIndex.pageCountMax))
        }
        var start = firstPage + pages.count - counts.reduce(0, +)
        guard start <= firstPage else { throw .invalid("pages without an index") }
        for count in counts {
            runs.append(IndexedPages(pages: start..<start + count, serial: serials.removeFirst(), isStored: true))
            start += count
        }
    }
}
