import Foundation

/// A key, or a player's token. Requests that need a new token at the same time share one fetch.
actor Credential {
    private var text: String
    private let fetch: (@Sendable () async throws -> String)?
    private var fetching: Task<String, any Error>?

    init(key: String, fetch: (@Sendable () async throws -> String)?) {
        text = key
        self.fetch = fetch
    }

    nonisolated var isRenewable: Bool { fetch != nil }

    /// The user of the token.
    var subject: String? {
        guard let part = text.split(separator: ".").dropFirst().first else { return nil }
        let claims = part.replacingOccurrences(of: "-", with: "+").replacingOccurrences(of: "_", with: "/")
        let padding = String(repeating: "=", count: (4 - claims.count % 4) % 4)
        return Data(base64Encoded: claims + padding).flatMap { JSON(parsing: $0)["sub"].string }
    }

    /// - Parameter refused: the one that the server didn't take; empty at first
    func value(refused: String) async throws -> String {
        guard let fetch, text == refused else { return text }
        let task = fetching ?? Task(operation: fetch)
        fetching = task
        defer { if fetching == task { fetching = nil } }
        do { text = try await task.sharedValue() } catch {
            try Task.checkCancellation()
            throw LaurelError("no_token", "\(error)")
        }
        return text
    }
}
