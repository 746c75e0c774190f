package import Leaderboards
package import ShardModel

/// A shard's state for leaderboards that arrive and leave. In its manifest, from version 5 on:
///
///   u8      1 and a division, or 0
///   varint  moves between regions, sorted by key, then each
///   u8      1 if a parcel is incomplete, then its label, i64 the time of its last part, run its bytes; or 0
package struct MoveState: FieldCoded {
    package internal(set) var division: Division?
    package internal(set) var homes: [LeaderboardKey: HomeMove] = [:]
    var parcel: IncompleteParcel?

    struct IncompleteParcel: FieldCoded {
        let label: ParcelLabel
        var time: Timestamp
        var bytes: [UInt8] = []

        /// From then on another parcel may take its place…
        var yieldsAt: Timestamp { time.advanced(by: .seconds(10)) }
        /// …and then it is dropped: its sender is gone.
        var expiresAt: Timestamp { time.advanced(by: .seconds(300)) }

        static let layout = Layout(Self.init, .value(\.label), .time(\.time), .bytes(\.bytes))
    }

    var isEmpty: Bool { division == nil && homes.isEmpty && parcel == nil }
    var isRelayed: Bool { division?.isRelayed == true }
    package var isReceiving: Bool { parcel != nil }

    /// Whether a leaderboard is in another region, or on its way there.
    package func isAway(_ key: LeaderboardKey) -> Bool { homes[key].map { $0.stage != .arrived } ?? false }

    package var leaving: [HomeMove] { sortedHomes.filter { $0.stage == .leaving } }

    var sortedHomes: [HomeMove] {
        get { homes.values.sorted { $0.key < $1.key } }
        set { homes = Dictionary(newValue.map { ($0.key, $0) }) { $1 } }
    }

    package static let layout = Layout(Self.init).then(
        .optional(\.division), .value(\.sortedHomes), .optional(\.parcel))
}

struct MoveSection: ManifestTable {
    let shard: Shard
    var section: ManifestSection { .moves }
    var isEmpty: Bool { shard.moves.isEmpty }

    func write(to writer: inout ByteWriter, forHash: Bool) { shard.moves.write(to: &writer) }

    func read(from reader: inout ByteReader, of manifest: ShardManifest) throws(ByteReader.Problem) {
        shard.moves = try reader.readValue()
    }

    func dropMoved(by division: Division) {
        shard.moves.homes = shard.moves.homes.filter { shard.keeps($0.key, after: division) }
    }

    func removeAll() { shard.moves = MoveState() }
}

/// Names a parcel.
package struct ParcelLabel: Hashable, FieldCoded {
    /// The mark of the child that it fills; 0 for a shard that serves.
    package let attempt: UInt64
    /// Another one for each parcel.
    package let number: UInt64

    package init(attempt: UInt64 = 0, number: UInt64) {
        self.attempt = attempt
        self.number = number
    }

    package static let layout = Layout(Self.init, .varint(\.attempt), .fixed(\.number))
}
