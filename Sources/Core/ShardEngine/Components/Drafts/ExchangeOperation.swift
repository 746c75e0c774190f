import ShardModel

// Operation 19, a leaderboard and its draft change places. The draft has the leaderboard's name from now on, and its
// definition has `version`. Undone by the same again.
struct ExchangeOperation: Hashable, FieldCoded {
    var leaderboard: UInt32
    var draft: UInt32
    var version: UInt32

    static let layout = Layout(Self.init, .varint(\.leaderboard), .varint(\.draft), .varint(\.version))
}
