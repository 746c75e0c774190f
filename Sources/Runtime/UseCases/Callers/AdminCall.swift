package import ControlPlane

/// The caller and the request of an operation.
package struct AdminCall: Sendable {
    package var administrator: Administrator
    package var requestID: String
    /// The version that the caller has seen. A record with another version isn't changed. Nil for any version.
    package var version: Int64?
    /// The member token that the caller authenticated with, if any.
    package var token: TokenRecord?

    package init(_ administrator: Administrator, requestID: String = "", version: Int64? = nil) {
        self.administrator = administrator
        self.requestID = requestID
        self.version = version
    }
}
