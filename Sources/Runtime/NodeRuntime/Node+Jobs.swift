package import NodeCalls
internal import ShardModel

extension Node {
    package func jobShare() async -> JobShare {
        guard cluster != nil else { return .all }
        return JobShare(owning: await ownedShards() ?? [], in: places.layout)
    }
}
