internal import Leaderboards
internal import Logging
internal import NIOPosix
internal import ShardModel

/// Verifies checkpoints that a node waits for, one at a time, on a thread of low priority.
struct CheckpointVerification: Sendable {
    let environment: ShardEnvironment
    let exchange: CheckpointExchange

    /// Verifies all that are wanted now.
    func verifyWanted() async {
        var later: [ShardID] = []
        while let id = exchange.shelf.nextWanted() {
            let shards = environment.table.all
            guard Int(id.number) < shards.count else { continue }
            let shard = shards[Int(id.number)]
            guard await shard.beginVerification() else {
                later.append(id)
                continue
            }
            let shelf = exchange.shelf
            let result = try? await exchange.verifier.runIfActive {
                DedicatedThread.lowerPriority()
                return shelf.verify(id)
            }
            await shard.endVerification(isAnyNew: result?.isAnyNew ?? false)
            for problem in result?.problems ?? [] {
                environment.logger.error("damaged: \(problem)", metadata: ["shard": "\(id)"])
            }
        }
        for id in later { exchange.shelf.want(id) }
    }
}
