import Foundation

/// Why a test can't go on.
package struct Failure: Error, CustomStringConvertible {
    package let description: String

    package init(_ description: String) { self.description = description }
}

package func systemError(_ code: Int32 = errno) -> String { String(cString: strerror(code)) }

/// Seconds after which what a test waits for won't come any more. It guards against waiting for ever, and not against a machine
/// that has much to do.
package let patience: Double = 300
