import AsyncIO
import NodeCalls
import NodeRuntime

/// Sends requests only while the node may act in the installation's name.
struct StandingClient: HTTPClient {
    let base: any HTTPClient
    let standing: NodeStanding

    func send(_ request: OutgoingRequest) async throws(OutgoingError) -> OutgoingResponse {
        guard await standing.mayDeliver() else {
            throw .unreachable("this node is \(standing.objection?.standing.text ?? "stopping")")
        }
        return try await base.send(request)
    }
}
