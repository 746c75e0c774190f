import ShardModel

/// State outside leaderboards, which is always in memory. Every manifest of the shard has all of it.
protocol ManifestTable {
    init(shard: Shard)

    var section: ManifestSection { get }
    var isEmpty: Bool { get }

    /// - Parameter forHash: whether to write what all replicas have in common, rather than what `read` needs
    func write(to writer: inout ByteWriter, forHash: Bool)
    func read(from reader: inout ByteReader, of manifest: ShardManifest) throws(ByteReader.Problem)
    /// Drops what the shard's children have taken.
    func dropMoved(by division: Division)
    /// Called before a parent fills the shard, since an earlier attempt may have failed.
    func removeAll()
}

/// The tables of a shard's manifest, in their stored order.
enum ManifestSection: Comparable {
    case recentRequests, uploads, usage, bans, moves, adoptions, requestArchive

    /// The first version of the manifest that has it.
    var version: UInt8 {
        switch self {
        case .recentRequests, .uploads: 0
        case .usage: 3
        case .bans: 4
        case .moves: 5
        case .requestArchive: 7
        case .adoptions: 8
        }
    }

    /// Whether leaderboards need it when they arrive. The other tables refer to leaderboards, and follow them.
    var precedesLeaderboards: Bool { self == .bans || self == .adoptions }
}
