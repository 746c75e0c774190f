internal import ClusterTopology
internal import Leaderboards
import NodeCalls
import ShardEngine
internal import ShardModel

// Which keys a shard has. A request is checked in the step in which it runs, because the shard may have been divided while
// it waited. Precondition of all this: the shard isn't lent.
extension ShardActor {
    /// As `ShardLayout.modulus(of:)`.
    var modulus: Int? {
        if let division = shard.moves.division { return division.modulus }
        let count = environment.configuration.shardCount
        return id.number < count ? count : nil
    }

    /// Whether the shard may change its leaderboards by itself.
    var mayDoOwnWork: Bool { role == .owner && state.isSteady && !state.isFrozen && modulus != nil }

    func has(_ place: ShardPlace) -> Bool {
        modulus == (place.modulus == 0 ? environment.configuration.shardCount : place.modulus)
    }

    /// False if the project's keys are in another section.
    func serves(_ project: String) -> Bool {
        shard.moves.division?.inForce.shard(Int(id.number), serves: project) ?? true
    }

    var separationCount: Int { shard.moves.division?.inForce.separationCount(of: Int(id.number)) ?? 0 }

    /// Throws unless the shard has the place, and all that a request touches.
    @inline(__always)
    func expect(_ place: ShardPlace, of project: String, touching touches: ((LeaderboardKey) -> Bool) -> Bool)
        throws(ServiceError)
    {
        guard isShared else { return }
        guard has(place), serves(project) else { throw .moved(to: nil) }
        if !shard.moves.homes.isEmpty, touches({ shard.moves.isAway($0) }) { throw .homeMoved }
    }

    func expect(_ key: LeaderboardKey) throws(ServiceError) {
        guard isShared else { return }
        guard modulus != nil, shard.moves.division.map({ $0.inForce.shard(of: key) == id.number }) ?? true else {
            throw .moved(to: nil)
        }
        if shard.moves.isAway(key) { throw .homeMoved }
    }

    /// A command for a whole project waits for a leaderboard on its way, whose copy would miss it.
    func expectNoneLeaving(_ project: String) throws(ServiceError) {
        if isShared, shard.moves.leaving.contains(where: { $0.key.project == project }) { throw .homeMoved }
    }

    /// Tells the node where leaderboards have gone, once that is durable.
    func tellMoves() {
        guard role != .vacant, !state.isLent, !state.isReloading, let record = shard.untoldMove,
            record <= commits.durable
        else { return }
        shard.untoldMove = nil
        if let division = shard.moves.division { environment.table.learn(division.layout(at: id)) }
        environment.homes.learn(shard.moves.homes.values)
    }
}
