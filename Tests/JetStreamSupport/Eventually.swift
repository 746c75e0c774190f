/// Why a test can't go on.
package struct SupportError: Error, CustomStringConvertible {
    package let description: String
    package init(_ description: String) { self.description = description }
}

/// Asks again until `body` answers something, for so long at most.
///
/// The pause only keeps an answer of "not yet" from taking the processor away from the process that is asked.
package func eventually<Value>(
    _ what: String, within limit: Duration = .seconds(300), _ body: () async throws -> Value?
) async throws -> Value {
    let end = ContinuousClock.now + limit
    while true {
        if let value = try await body() { return value }
        if ContinuousClock.now > end { throw SupportError("never happened: \(what)") }
        try? await Task.sleep(for: .milliseconds(20))
    }
}
