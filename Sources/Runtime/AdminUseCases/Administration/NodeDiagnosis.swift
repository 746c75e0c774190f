package import UseCases

/// The faults that one node has found.
package struct NodeDiagnosis: Sendable {
    package enum State: String, Sendable {
        case checked
        /// The node's version has no health checks.
        case unsupported
        case unreachable
    }

    package let id: UInt64
    package let name: String
    package var state = State.checked
    /// Nil unless the node was checked.
    package var uptimeSeconds: Int?
    /// Kinds are texts, since a newer node may know more of them.
    package var faults: [(kind: String, message: String, advice: String)] = []

    package init(id: UInt64, name: String) {
        self.id = id
        self.name = name
    }
}

extension Administration {
    /// Uses no database, since that may be what has failed.
    package func diagnostics(_ call: AdminCall) async throws -> [NodeDiagnosis] {
        try call.administrator.check(.operate, in: nil)
        return await hooks.diagnostics()
    }
}
