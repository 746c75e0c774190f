internal import Leaderboards
import ShardModel

/// Archived request keys of one project's leaderboards, on their way to another shard:
///
///   run project, i64 incomplete until, varint pages, then each
struct RequestShipment: Sendable {
    let project: String
    let incompleteUntil: Timestamp
    let ids: Set<String>
    var sealed: [ProjectRequests.SealedPage]
    var open: RequestPage

    /// Reads the pages, and leaves out the keys of other leaderboards. Blocks.
    func write(to writer: inout ByteWriter, with loader: LeaderboardLoader) throws(LoadError) {
        var pages: [RequestPage] = []
        for page in sealed { pages.append(try loader.requestPage(page).keeping(ids)) }
        pages = (pages + [open.keeping(ids)]).filter { !$0.isEmpty }
        writer.writeRun(project)
        writer.write(incompleteUntil.milliseconds)
        pages.write(to: &writer)
    }
}

/// A `RequestShipment` as its receiver reads it.
struct ArrivedRequests: Sendable {
    fileprivate let project: String
    fileprivate let incompleteUntil: Timestamp
    fileprivate var pages: [(page: RequestPage, checksum: UInt64)] = []

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        project = try reader.readString()
        incompleteUntil = Timestamp(milliseconds: try reader.read())
        for _ in try reader.readIndices() {
            let page = try RequestPage(from: &reader)
            guard !page.isEmpty else { throw .invalid("empty page") }
            pages.append((page, page.checksum))
        }
    }
}

extension IdempotencyKeys {
    /// The archived keys for each destination. Precondition: the shard was just restored, so all pages are stored.
    func shipments(by destination: (LeaderboardKey) -> Int?) -> [Int: [RequestShipment]] {
        let keys = Dictionary(
            grouping: shard.leaderboards.values.map(\.key.untrashed).filter { $0.kind == .clientKey }, by: \.project)
        var shipments: [Int: [RequestShipment]] = [:]
        for (project, archived) in archive.sorted {
            let all = archived.expectedIDs.union(keys[project]?.map(\.id) ?? [])
            let shares = Dictionary(grouping: all) { destination(LeaderboardKey(project: project, id: $0)) }
            for case (let place?, let ids) in shares {
                shipments[place, default: []].append(
                    RequestShipment(
                        project: project, incompleteUntil: archived.incompleteUntil, ids: Set(ids),
                        sealed: archived.pages, open: archived.open))
            }
        }
        return shipments
    }

    func admit(_ arrived: ArrivedRequests) {
        let archived = archive.requests(of: arrived.project, horizon: shard.settings.requestHorizon)
        archived.incompleteUntil = max(archived.incompleteUntil, arrived.incompleteUntil)
        // A parcel may be sent twice, and a leaderboard may come back.
        var fresh = Set(arrived.pages.map(\.checksum))
        fresh.subtract(archived.pages[archived.evictedCount...].lazy.map(\.checksum))
        for (page, checksum) in arrived.pages where fresh.remove(checksum) != nil {
            archived.add(page, checksum: checksum, retiring: &shard.checkpoints.pendingRetirements)
            for origin in page.origins where !shard.contains(LeaderboardKey(project: arrived.project, id: origin.id)) {
                archived.expectedIDs.insert(origin.id)
            }
        }
        archive.nextExpiry = min(archive.nextExpiry, archived.nextExpiry)
    }
}
