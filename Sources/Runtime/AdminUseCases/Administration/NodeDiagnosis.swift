package import UseCases

/// The faults that one node has found.
package struct NodeDiagnosis: Sendable {
    package enum State: String, Sendable {
        case checked
        /// The node's version has no health checks.
        case unsupported
        case unreachable
    }

    /// Kinds are texts, since a newer node may know more of them.
    package typealias Finding = (kind: String, message: String, advice: String)

    package let id: UInt64
    package let name: String
    package var state = State.checked
    /// Nil unless the node was checked.
    package var uptimeSeconds: Int?
    package var faults: [Finding] = []
    /// What may need attention, although nothing fails.
    package var warnings: [Finding] = []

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
