package import CheckpointStores
internal import CommitLogs
internal import Leaderboards
internal import LogRecords
internal import ShardEngine
package import ShardModel

/// Makes any number of shards out of those of a backup, with the memory of one at a time.
///
/// The new shards have histories of their own. Their numbers go on after the highest of the old ones, so that a reader of
/// events sees a gap and takes no record for one that it knows.
package struct Redistribution {
    private let sources: [(id: ShardID, belongings: Belongings, bans: [Int?: Belongings])]
    private let environment: ShardEnvironment
    private let dedications: Dedications
    private let counts: (before: Int, after: Int)
    private let foundation: LogFoundation
    private let time: Timestamp

    /// - Parameter store: where the old shards were settled
    package init(_ old: [ShardSettling], in store: any CheckpointStore, from layout: ShardLayout, to after: Int) throws
    {
        environment = .offline(store)
        (counts, dedications) = ((layout.to, after), layout.dedications)
        sources = try old.map { settling in
            let residue = layout.dedications.position(of: Int(settling.records[0].shard.number)).residue
            let heirs = Self.heirs(of: residue, from: layout.to, to: after)
            let belongings = try Belongings(settling.manifest, settings: ShardSettings(), heirs: heirs) {
                ShardMap.place(of: $0, among: after)
            }
            return (settling.records[0].shard, belongings, try Self.bans(in: settling, layout, to: after))
        }
        let manifests = old.map(\.manifest)
        time = manifests.map(\.time).max() ?? Timestamp(milliseconds: .min)
        foundation = LogFoundation(
            number: manifests.map(\.number).max() ?? 1, epoch: manifests.map(\.epoch).max() ?? 1,
            hash: manifests.map(\.hash).withUnsafeBytes { ChainHash.digest(of: $0) })
    }

    package func settle(_ number: Int, into stores: [any CheckpointStore], heir: ShardSettling.Heir) throws
        -> ShardSettling
    {
        let shard = Shard(id: ShardID(UInt16(number)))
        for (id, belongings, bans) in sources {
            var consignment = Consignment(to: number)
            var parcels = consignment.parcels(from: belongings, with: extras(from: Int(id.number), to: number))
            for case let lists? in [bans[nil], bans[number]] {
                var consignment = Consignment(to: number)
                parcels += consignment.parcels(from: lists, with: .bans)
            }
            for parcel in parcels {
                try shard.found(on: try parcel.pack(with: environment.loader(of: id)), among: counts.after, at: time)
                try Self.flushRequestPages(of: shard, into: stores)
            }
            if Int(id.number) % counts.after == number { shard.inheritCounters(of: belongings) }
        }
        return try ShardSettling(shard, behind: foundation, into: stores, heir: heir)
    }

    /// The project-wide bans and adopted patterns for which an old shard is the authority, by new shard; nil for all.
    ///
    /// A `~redis` project keeps them in its only shard. For other projects, the section's first shard decides.
    private static func bans(in settling: ShardSettling, _ layout: ShardLayout, to after: Int) throws
        -> [Int?: Belongings]
    {
        let id = settling.records[0].shard
        let number = Int(id.number)
        var projects: [Int?: Set<String>] = [:]
        for (project, _) in try Shard(id: id, settling.manifest, settings: ShardSettings()).usageOfAll {
            let key = LeaderboardKey(project: project, id: "")
            if key.liesTogether {
                guard layout.shard(of: key) == number else { continue }
                projects[ShardMap.place(of: key, among: after), default: []].insert(project)
            } else if layout.dedications.position(of: number).residue == 0, layout.shard(number, serves: project) {
                projects[nil, default: []].insert(project)
            }
        }
        return try projects.mapValues {
            try Belongings(settling.manifest, settings: ShardSettings(), projects: $0) { _ in nil }
        }
    }

    private static func flushRequestPages(of shard: Shard, into stores: [any CheckpointStore]) throws {
        guard shard.unstoredRequestBytes >= CheckpointBatch.byteCountTarget else { return }
        var writes = shard.beginRequestWrites()
        while let batch = writes.nextBatch(of: shard.id) {
            for store in stores { try store.commit(batch) }
        }
        shard.complete(writes)
    }

    /// The new shards that can get keys of an old one: the hashes leave the same remainder of every common divisor.
    private static func heirs(of old: Int, from before: Int, to after: Int) -> [Int] {
        let divisor = (1...before).last { before.isMultiple(of: $0) && after.isMultiple(of: $0) } ?? 1
        return Array(stride(from: old % divisor, to: after, by: divisor))
    }

    private func extras(from shard: Int, to new: Int) -> Consignment.Extras {
        let old = dedications.position(of: shard).residue
        // An upload has got to another line in each shard, so only a single source can say how far it is.
        return counts.after.isMultiple(of: counts.before) && new % counts.before == old ? [.homes, .uploads] : .homes
    }
}
