import AdminUseCases
import Admission
import ControlPlane
import Formats
import HTTPTypes
import HummingbirdCore
import Leaderboards
import Logging
import Synchronization
import UseCases

/// Authenticates requests by the operator's token or a member's.
final class Authenticator: Sendable {
    private let token: OperatorToken
    private let administration: Administration
    private let isPublic: Bool
    private let logger: Logger
    private let failures: Mutex<FailureLimit>

    init(token: OperatorToken, administration: Administration, configuration: AdminConfiguration, logger: Logger) {
        self.token = token
        self.administration = administration
        self.logger = logger
        isPublic = configuration.isPublic
        failures = Mutex(FailureLimit(perMinute: configuration.failuresPerMinute))
    }

    /// Returns the caller, or throws if the token is missing or wrong.
    func call(_ request: Request, _ context: AdminContext) async throws -> AdminCall {
        guard let header = request.headers[.authorization] else {
            throw AdminProblem(.missingToken, "Send a token as Authorization: Bearer.")
        }
        guard let sent = bearerToken(in: header) else {
            throw AdminProblem(.missingToken, "Authorization must have the form Bearer <token>.")
        }
        let path = request.uri.path.split(separator: "/")
        let undeletesTenant = path.count == 5 && path[2] == "tenants" && path[4] == "undelete"
        guard var call = try await administration.authenticate(sent, operator: token, admitsDeleted: undeletesTenant),
            call.administrator != .operator || !isPublic
        else {
            try noteFailure(context)
            throw AdminProblem(
                .invalidToken,
                isPublic
                    ? "This address accepts only valid member tokens. Create one on the dashboard's Members page."
                    : "It is neither this node's operator token nor a valid token of a member.")
        }
        call.requestID = context.requestID
        call.version = try version(request)
        return call
    }

    /// Throws if the address has sent too many wrong tokens.
    func noteFailure(_ context: AdminContext) throws {
        let now = administration.clock()
        let network = context.client?.limited.description ?? context.address
        if let seconds = failures.withLock({ $0.failure(from: network, at: now) }) {
            throw AdminProblem(.tooManyAttempts, "Wait, and check your token.", retryAfter: seconds)
        }
        logger.notice(
            "Rejected an invalid token.",
            metadata: ["address": "\(context.address)", "request_id": "\(context.requestID)"])
    }

    /// The version that `If-Match` names: an ETag as it was received.
    private func version(_ request: Request) throws -> Int64? {
        guard let header = request.headers[.ifMatch], header != "*" else { return nil }
        let digits = header.dropFirst().dropLast()
        guard header.hasPrefix("\""), header.hasSuffix("\""), let version = ClientNumber.opaque(digits, as: Int64.self),
            String(version) == digits
        else {
            throw AdminProblem(.invalidHeader, at: "If-Match", "It must be an ETag as it was received, such as \"17\".")
        }
        return version
    }
}
