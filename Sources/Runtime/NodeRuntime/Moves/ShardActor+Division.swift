internal import Leaderboards
import NodeCalls
internal import Placement
internal import ShardEngine
internal import ShardModel

// The owner of a shard divides it:
//
// 1. It fills the children from a checkpoint, while it serves.
// 2. It *freezes*: writes wait, reads go on. The children get what has changed since.
// 3. It drops their leaderboards, if nothing has changed since it froze. That record decides.
// 4. It opens the children, and notes that it has.
//
// Only memory knows of the frost. An owner that fails before step 3 leaves the shard as it was, and the next attempt
// empties the children.
extension ShardActor {
    /// Does nothing unless this node owns the shard. Precondition: it is the next one of the layout.
    func divide(_ layout: ShardLayout, _ post: DivisionPost) async throws(ServiceError) {
        guard role == .owner, shard.moves.leaving.isEmpty else { return }
        let children = layout.children(of: Int(id.number))
        if modulus == layout.from {
            try await reservingCheckpoints { () async throws(ServiceError) in
                try await handOut(to: children, layout, post)
            }
        }
        // It changes nothing, and returns when step 3 is durable.
        let number = try await move(.divide(Division(layout, .divided))) { actor throws(ServiceError) in
            guard actor.modulus == layout.to else { throw Self.outOfTurn }
        }
        try await post.send(.divide(Division(layout, .opened, mark: number)), toAll: children)
        try await move(.divide(Division(layout, .done)))
    }

    private func handOut(to children: [Int], _ layout: ShardLayout, _ post: DivisionPost) async throws(ServiceError) {
        divisionAttempts += 1
        let (attempt, epoch, memory) = (tail.epoch << 32 | divisionAttempts, tail.epoch, shard)
        var post = post
        try await post.send(.divide(Division(layout, .filling, mark: attempt)), toAll: children)
        let sent = try await post.fill(
            children.map(Consignment.init), from: try await belongings(layout), of: self, attempt)

        transition(.freeze)
        defer { transition(.thaw) }
        post.patience = DivisionPost.patienceWhileFrozen
        _ = try await post.fill(sent, from: try await belongings(layout), with: .all, of: self, attempt)

        guard shard === memory else { throw Self.outOfTurn }
        try await move(.divide(Division(layout, .divided))) { actor throws(ServiceError) in
            guard actor.tail.epoch == epoch, !actor.shard.isDirty, actor.shard.moves.leaving.isEmpty else {
                throw Self.outOfTurn
            }
        }
        endWaiting(.moved(to: nil))
    }

    private func belongings(_ layout: ShardLayout) async throws(ServiceError) -> Belongings {
        let manifest = try await currentCheckpoint()
        let (settings, own) = (environment.configuration.shard, Int(id.number))
        return try await blocking { () throws(LoadError) in
            try Belongings(manifest, settings: settings, heirs: layout.children(of: own)) { key in
                let child = ShardMap.place(of: key, among: layout.to)
                return child == own ? nil : child
            }
        }
    }
}
