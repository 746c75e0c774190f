internal import NodeCalls

extension Node {
    /// Refuses writes while a standalone log's files are gone. Appends to them succeed, but no start would find them.
    package func setLogMissing(_ isMissing: Bool) async {
        _ = try? await shards().inspect { $0.isLogMissing = isMissing }
    }
}
