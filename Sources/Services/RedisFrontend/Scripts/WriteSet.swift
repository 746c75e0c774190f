internal import Leaderboards
internal import RedisProtocol

/// What some writes may have changed: single scores, or anything about a key.
///
/// Invariant: limits aside, a command that it doesn't affect has the same reply with and without those writes.
struct WriteSet {
    private var keys: Set<LeaderboardKey> = []
    private var scores: [LeaderboardKey: Set<Argument>] = [:]

    mutating func insert(_ write: PreparedCommand) {
        guard let members = write.command.scoredMembers else { return keys.formUnion(write.keys) }
        scores[write.keys[0], default: []].formUnion(members)
    }

    func affects(_ command: PreparedCommand) -> Bool {
        if command.keys.isEmpty || command.keys.contains(where: keys.contains) { return true }
        guard let members = command.command.scoredMembers else { return command.keys.contains { scores[$0] != nil } }
        return scores[command.keys[0]]?.isDisjoint(with: members) == false
    }
}

extension DataCommand {
    /// Nil unless it only reads or sets the scores of these members.
    var scoredMembers: [Argument]? {
        switch self {
        case .add(let add): add.entries.map(\.member)
        case .increment(_, let entry): [entry.member]
        case .score(_, let member): [member]
        default: nil
        }
    }
}
