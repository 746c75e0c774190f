import ClusterTopology
import NodeRuntime
import Routing

extension ClusterPlace {
    /// A node as its clients see it.
    func service(of member: Member) -> RoutedService {
        RoutedService(
            member.node, links: wires.links(of: member.id.number, member.node), directory: FixedDirectory(),
            limits: .waiting(.seconds(600)))
    }

    /// Lets time pass until a call has ended.
    func passing<Value: Sendable>(_ body: @escaping @Sendable () async throws -> Value) async throws -> Value {
        try await NodeRuntimeTests.passing(body) { await pass(.milliseconds(100)) }
    }
}
