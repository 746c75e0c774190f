import Foundation

/// Calls `body` until it returns a value, for at most `patience` seconds.
///
/// The pause keeps the polls from taking the processor away from the process that is asked.
/// `isCostly` lengthens it, for a body that starts a program or parses a long file.
package func eventually<Value>(_ what: String, isCostly: Bool = false, _ body: () throws -> Value?) throws -> Value {
    let end = ContinuousClock.now + .seconds(patience)
    while true {
        if let value = try body() { return value }
        if ContinuousClock.now > end { throw Failure("never happened: \(what)") }
        usleep(isCostly ? 500_000 : 20_000)
    }
}

/// The same without blocking a thread.
///
/// If `body` has no `await`, pass `limit`. Otherwise the compiler chooses the blocking overload.
package func eventually<Value>(
    _ what: String, within limit: Duration = .seconds(patience), _ body: () async throws -> Value?
) async throws -> Value {
    let end = ContinuousClock.now + limit
    while true {
        if let value = try await body() { return value }
        if ContinuousClock.now > end { throw Failure("never happened: \(what)") }
        try? await Task.sleep(for: .milliseconds(20))
    }
}
