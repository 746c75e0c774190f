internal import Leaderboards
internal import ShardEngine
package import ShardModel
package import StoragePorts

/// Makes any number of shards out of those of a backup, with the memory of one at a time.
///
/// The new shards have histories of their own. Their numbers go on after the highest of the old ones, so that a reader of
/// events sees a gap and takes no record for one that it knows.
package struct Redistribution {
    private let sources: [(id: ShardID, belongings: MigrationSet)]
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
        var division = Division(layout, .divided)
        division.isByKind = true
        sources = try old.map { [environment] settling in
            let id = settling.records[0].shard
            let residue = layout.dedications.position(of: Int(id.number)).residue
            let heirs = Self.heirs(of: residue, from: layout.to, to: after)
            let belongings = try MigrationSet(
                settling.manifest, settings: ShardSettings(), heirs: heirs,
                division: (division, environment.loader(of: id))
            ) {
                ShardMap.place(of: $0, among: after)
            }
            // A `~redis` project's bans are in its only shard. For others, the first shard of their section decides.
            let valid = belongings.keepingBans { project in
                let key = LeaderboardKey(project: project, id: "")
                return key.liesTogether
                    ? layout.shard(of: key) == Int(id.number)
                    : residue == 0 && layout.shard(Int(id.number), serves: project)
            }
            return (id, valid)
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
        for (id, source) in sources {
            let belongings = source.keepingBans { project in
                let key = LeaderboardKey(project: project, id: "")
                return !key.liesTogether || ShardMap.place(of: key, among: counts.after) == number
            }
            var consignment = Consignment(to: number)
            for parcel in consignment.parcels(from: belongings, with: extras(from: Int(id.number), to: number)) {
                try shard.found(on: try parcel.pack(with: environment.loader(of: id)), among: counts.after, at: time)
                try Self.flushRequestPages(of: shard, into: stores)
            }
            if Int(id.number) % counts.after == number { shard.inheritCounters(of: belongings) }
        }
        return try ShardSettling(shard, behind: foundation, into: stores, heir: heir)
    }

    private static func flushRequestPages(of shard: Shard, into stores: [any CheckpointStore]) throws {
        guard shard.idempotencyKeys.unstoredRequestBytes >= CheckpointBatch.byteCountTarget else { return }
        var writes = shard.idempotencyKeys.beginRequestWrites()
        while let batch = writes.nextBatch(of: shard.id) {
            for store in stores { try store.commit(batch) }
        }
        shard.idempotencyKeys.complete(writes)
    }

    /// The new shards that can get keys of an old one: the hashes leave the same remainder of every common divisor.
    private static func heirs(of old: Int, from before: Int, to after: Int) -> [Int] {
        let divisor = (1...before).last { before.isMultiple(of: $0) && after.isMultiple(of: $0) } ?? 1
        return Array(stride(from: old % divisor, to: after, by: divisor))
    }

    private func extras(from shard: Int, to new: Int) -> Consignment.Extras {
        let old = dedications.position(of: shard).residue
        // An upload has got to another line in each shard, so only a single source can say how far it is.
        return counts.after.isMultiple(of: counts.before) && new % counts.before == old ? .all : [.homes, .bans]
    }
}
