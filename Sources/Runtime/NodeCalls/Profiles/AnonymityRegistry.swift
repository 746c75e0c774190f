/// Knows which projects have ever had an anonymous player, even while their rosters are unreachable.
package struct AnonymityRegistry: Sendable {
    /// Must not block.
    let contains: @Sendable (_ project: String) -> Bool
    /// Adds a project durably, for all nodes.
    let insert: @Sendable (_ project: String) async throws -> Void

    package init(
        contains: @escaping @Sendable (String) -> Bool, insert: @escaping @Sendable (String) async throws -> Void
    ) {
        self.contains = contains
        self.insert = insert
    }

    /// Assumes that every project has had one.
    package static let everyProject = AnonymityRegistry(contains: { _ in true }, insert: { _ in })
}
