import Leaderboards
import NodeCalls
import ShardEngine
import ShardModel

extension ShardActor {
    /// Unpacks the parcel of a commit on another thread. Nil if the request needs none, or has it.
    func unpacking(_ request: RestoreStepRequest) async throws(ServiceError) -> RestoreStepRequest? {
        guard case .commit(let commit) = request.step, request.unpacked == nil else { return nil }
        let unpack = shard.partialRestore.unpacking(for: commit)
        var request = request
        switch try await blocking({ unpack() }) {
        case .success(let parcel): request.unpacked = parcel
        case .failure(let error):
            throw .refused(.invalidDefinition([DefinitionProblem(field: "step", code: "value", message: "\(error)")]))
        }
        return request
    }

    /// The client has grouped the keys by a number of shards that may have changed since.
    func expectKeys(of request: RestoreStepRequest) throws(ServiceError) {
        for key in request.keys {
            try expect(key)
            let layout = shard.moves.division?.inForce ?? ShardLayout(environment.configuration.shardCount)
            guard layout.shard(of: key) == id.number else { throw .divided }
        }
    }
}
