/// Closes what was opened, the last first, however the work ends.
package struct Closer {
    private var steps: [(isClosedByNode: Bool, close: @Sendable () async -> Void)] = []

    /// Runs `body`, and then closes everything that it has added.
    package static func closing<Value>(_ body: (inout Closer) async throws -> Value) async throws -> Value {
        var closer = Closer()
        let result: Result<Value, any Error>
        do { result = .success(try await body(&closer)) } catch { result = .failure(error) }
        while let step = closer.steps.popLast() { await step.close() }
        return try result.get()
    }

    /// - Parameter closedByNode: whether a node that has run closes it itself
    package mutating func add(closedByNode: Bool = false, _ close: @escaping @Sendable () async -> Void) {
        steps.append((closedByNode, close))
    }

    /// The node is about to run, and closes its log and its checkpoints when it ends.
    package mutating func leaveToNode() { steps.removeAll(where: \.isClosedByNode) }
}
