/// Why a Redis can't be read or written, as a message for the user.
package struct RedisProblem: Error, CustomStringConvertible {
    package let description: String
    /// Whether a connection has closed or couldn't be opened, so that a new one may succeed.
    let isDisconnection: Bool

    init(_ description: String, isDisconnection: Bool = false) {
        (self.description, self.isDisconnection) = (description, isDisconnection)
    }
}
