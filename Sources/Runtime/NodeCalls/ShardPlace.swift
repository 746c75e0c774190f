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
    /// The place of another region in the map of all; nil for this one.
    package var region: Int?

    package init(index: Int, modulus: Int = 0) {
        self.index = index
        self.modulus = modulus
    }

    /// How nodes name it to each other. That of a shard which was never divided is its index.
    package var number: Int { modulus << 16 | index }
    package static let numberMax = 1 << 32

    package init(number: Int) { self.init(index: number & 0xFFFF, modulus: number >> 16) }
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
    package func place(ofHash hash: UInt64) -> ShardPlace { place(ofShard: layout.shard(ofHash: hash))! }

    /// Together they have every key once.
    package var all: [ShardPlace] { (0..<layout.to).compactMap(place(ofShard:)) }

    private func place(ofShard index: Int) -> ShardPlace? {
        layout.modulus(of: index).map { ShardPlace(index: index, modulus: $0 == configuredCount ? 0 : $0) }
    }
}
