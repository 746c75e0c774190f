import Formats
import Synchronization

/// Exchanges a member's token for the address of the HTTP API and an access token of one project, on first use.
final class ProjectLogin: Sendable {
    typealias Access = (address: String, token: String)

    private let admin: AdminClient
    private let project: String
    private let chosenAddress: String?
    private let granted = Mutex<Access?>(nil)

    /// - Parameter address: replaces the one that the server names
    init(_ admin: AdminClient, project: String, address: String?) {
        (self.admin, self.project, chosenAddress) = (admin, project, address)
    }

    /// Nil before the first request.
    var address: String? { granted.withLock { $0?.address } }

    func access() async throws -> Access {
        if let known = granted.withLock({ $0 }) { return known }
        let answer = try await admin.send(.get, "projects/\(escaped(project))/access", expecting: "url")
        guard let token = answer[text: "token"] else {
            throw Failure(.usage, "--project needs a member's token. Run laurel login with one, or use --key.")
        }
        var address = chosenAddress ?? Output.printable(answer[cell: "url"])
        while address.hasSuffix("/") { address.removeLast() }
        guard chosenAddress != nil || address.hasPrefix("https://") || admin.address.hasPrefix("http://") else {
            throw Failure(
                .unavailable, "The service's public-url, \(address), doesn't use TLS. Name its HTTP API with --http.")
        }
        granted.withLock { $0 = (address, token) }
        return (address, token)
    }
}
