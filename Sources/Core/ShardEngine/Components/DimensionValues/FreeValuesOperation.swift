import ShardModel

/// Operation 81, frees values of a dimension by their numbers. The leaderboard's other values and its seasons count as
/// stored bytes from then on, so the list may be empty.
struct FreeValuesOperation: SimpleOperation, FieldCoded {
    var tag: OperationTag { .freeValues }
    let leaderboard: UInt32
    let dimension: Int
    let numbers: [UInt32]

    func apply(to leaderboard: Leaderboard) {
        leaderboard.members.freeValues(numbers, dimension: dimension)
        leaderboard.members.dropLevelIndexes(of: dimension)
    }

    static let layout = Layout(
        Self.init, .fixed(\.leaderboard), .count(\.dimension), .list(\.numbers, of: .varint(\.self)))
}
