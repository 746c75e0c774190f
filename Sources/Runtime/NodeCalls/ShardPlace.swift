package import Leaderboards
package import ShardModel

/// One of the places that keys are divided among. Commands to keys at the same place run in one step.
///
/// It says which keys it means, so that a shard which was divided in the meantime can refuse it.
package struct ShardPlace: Hashable, Sendable {
    /// The shard's number.
    package let index: Int
    /// As `ShardLayout.modulus(of:)`; 0 for the configured number of shards.
    package let modulus: Int
    /// As `ShardLayout.separationCount(of:)`. Set only for questions to all shards, so that they miss none.
    package var separationCount = 0
    /// The place of another region in the map of all; nil for this one.
    package var region: Int?

    package init(index: Int, modulus: Int = 0) {
        self.index = index
        self.modulus = modulus
    }

    /// How nodes name it to each other. That of a shard which was never divided is its index.
    package var number: Int { separationCount << 32 | modulus << 16 | index }
    package static let numberMax = 1 << 48

    package init(number: Int) {
        self.init(index: number & 0xFFFF, modulus: number >> 16 & 0xFFFF)
        separationCount = number >> 32
    }
}

/// The places of a cluster at one moment.
package struct ShardPlaces: Hashable, Sendable {
    package let layout: ShardLayout
    private let configuredCount: Int

    package init(_ layout: ShardLayout, configuredCount: Int) {
        self.layout = layout
        self.configuredCount = configuredCount
    }

    package func place(of key: LeaderboardKey) -> ShardPlace { place(ofShard: layout.shard(of: key))! }

    /// - Parameter hash: as `ShardMap` computes it
    package func place(ofHash hash: UInt64, project: String) -> ShardPlace {
        place(ofShard: layout.shard(ofHash: hash, project: project))!
    }

    /// Together they have every key once.
    package var all: [ShardPlace] {
        (0..<layout.shardCount).compactMap { index in
            var place = place(ofShard: index)
            place?.separationCount = layout.separationCount(of: index)
            return place
        }
    }

    /// Together they have every key of a project once.
    package func all(of project: String) -> [ShardPlace] { all.filter { layout.shard($0.index, serves: project) } }

    private func place(ofShard index: Int) -> ShardPlace? {
        layout.modulus(of: index).map { ShardPlace(index: index, modulus: $0 == configuredCount ? 0 : $0) }
    }
}
