import ServiceLifecycle

/// A closure as a service. Its description appears in the log.
struct NamedService: Service, CustomStringConvertible {
    let description: String
    let body: @Sendable () async throws -> Void

    func run() async throws { try await body() }
}
