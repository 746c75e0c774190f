import ControlPlane
import EventHistories
import Leaderboards
import Testing

@testable import Webhooks

@Suite("Which failing webhooks concern the operator")
struct WebhookHealthTests {
    private let health = WebhookHealth()
    private let url = "https://example.com/hook"

    private func attempt(_ projects: String, status: Int?, at time: Duration = .zero) {
        for project in projects.split(separator: " ") {
            let message = Message(url: url, headers: [], body: [], project: String(project))
            health.record(Answer(result: .init(status: status, milliseconds: 1)), to: message, at: time)
        }
    }

    /// A project's tenant is its first letter.
    private func faultCount(at time: Duration = .zero) throws -> Int {
        let id = try #require(EndpointID("end_a"))
        let endpoint = WebhookEndpoint(id: id, url: url, secret: "", createdAt: Timestamp(seconds: 0))
        let projects = ["a", "a2", "a3", "b", "c", "d", "e", "f"].map { project -> WebhookHealth.Project in
            (project, String(project.prefix(1)), [endpoint])
        }
        return health.faults(of: projects, at: time).count
    }

    @Test("Neither one tenant's projects nor error responses raise a fault")
    func tenants() throws {
        attempt("a a2 a3", status: nil)
        #expect(try faultCount() == 0)
        attempt("b c d", status: 500)
        #expect(try faultCount() == 0)
    }

    @Test("Most of the last hour's tenants must be unreachable")
    func majority() throws {
        attempt("a b c", status: nil)
        attempt("d e f", status: 200)
        #expect(try faultCount() == 0)
        attempt("d", status: nil)
        #expect(try faultCount() == 1)
        #expect(try faultCount(at: .seconds(3600)) == 0)
    }

    @Test("The oldest attempts are forgotten at the limit")
    func limit() {
        attempt("a", status: nil)
        for number in 1...WebhookHealth.targetCountMax { attempt("p\(number)", status: 200, at: .milliseconds(number)) }
        #expect(!health.hasFailures)
    }
}
