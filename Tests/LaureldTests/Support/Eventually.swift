import TestSupport
import Foundation

/// Asks again until `body` answers something, as long as there is patience.
///
/// The pause only keeps an answer of "not yet" from taking the processor away from the process that is asked.
/// `isCostly` lengthens it, for a body that starts a program or parses a long file.
func eventually<Value>(_ what: String, isCostly: Bool = false, _ body: () throws -> Value?) throws -> Value {
    let end = ContinuousClock.now + .seconds(patience)
    while true {
        if let value = try body() { return value }
        if ContinuousClock.now > end { throw Failure("never happened: \(what)") }
        usleep(isCostly ? 500_000 : 20_000)
    }
}
