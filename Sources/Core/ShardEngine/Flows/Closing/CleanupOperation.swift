import ShardModel

/// Operation 83, one step of a cleanup (`SeasonCleanup`).
struct CleanupOperation: SimpleOperation, FieldCoded {
    var tag: OperationTag { .cleanUp }
    let leaderboard: UInt32
    /// The most attachment links to remove.
    let linkCount: Int
    /// The members to forget. By name, because slots differ between replicas.
    let departed: [[UInt8]]

    func apply(to leaderboard: Leaderboard) {
        let members = leaderboard.members
        members.removeAbandonedAttachments(limit: linkCount)
        for name in departed {
            guard let member = members.find(name), leaderboard.allTime.slot(of: member) == nil else { continue }
            members.releaseDeparted(member)
        }
    }

    static let layout = Layout(
        Self.init, .fixed(\.leaderboard), .count(\.linkCount), .list(\.departed, of: .bytes(\.self)))
}
