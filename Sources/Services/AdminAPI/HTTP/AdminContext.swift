import AdminUseCases
import Admission

/// Facts about a request that aren't in the request itself.
struct AdminContext: Sendable {
    /// The peer, or the client behind a trusted proxy. Failed sign-ins are limited by it.
    let client: IPAddress?
    /// Identifies the request in answers, logs and the audit log.
    let requestID: String
    let meter: RequestMeter

    var address: String { client?.description ?? "unknown" }
}
