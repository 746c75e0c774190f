import Formats
package import UseCases

/// Produces the contents of a backup: bytes in the layouts of its files, sent in parts.
package struct BackupHooks: Sendable {
    package typealias Send = ([UInt8]) async throws -> Void

    /// JSON.
    package var outline: @Sendable () async throws -> [UInt8]
    package var checkpoint: @Sendable (_ shard: UInt16, _ send: Send) async throws -> Void
    package var records: @Sendable (_ group: Int, _ position: UInt64, _ send: Send) async throws -> Void
    package var control: @Sendable (_ send: Send) async throws -> Void
    /// Sends nothing if the node keeps no history.
    package var history: @Sendable (_ send: Send) async throws -> Void = { _ in }

    package init(
        outline: @escaping @Sendable () async throws -> [UInt8],
        checkpoint: @escaping @Sendable (_ shard: UInt16, _ send: Send) async throws -> Void,
        records: @escaping @Sendable (_ group: Int, _ position: UInt64, _ send: Send) async throws -> Void,
        control: @escaping @Sendable (_ send: Send) async throws -> Void
    ) {
        self.outline = outline
        self.checkpoint = checkpoint
        self.records = records
        self.control = control
    }
}

extension Administration {
    /// A backup contains the data of all tenants, so only the operator may take one.
    package func backup(_ call: AdminCall) throws -> BackupHooks {
        try call.administrator.check(.operate, in: nil)
        guard let backup = hooks.backup else { throw AdminProblem(.notFound, "This node has nothing to back up.") }
        return backup
    }
}
