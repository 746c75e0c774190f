package import IdentityProviders
package import Leaderboards
package import StoragePorts

extension DashboardResponder {
    package struct Settings: Sendable {
        /// Where games send their scores, such as `http://127.0.0.1:8080`.
        package var address: @Sendable () -> String = { "" }
        /// Where browsers reach the dashboard, without a trailing slash.
        package var dashboardURL: @Sendable () -> String = { "" }
        /// Whether browsers come over TLS.
        package var isSecure = false
        /// Whether the operator's token works on this listener.
        package var admitsOperator = true
        /// The key of a project that can still be shown, to the project's id.
        package var firstKeys: [String: String] = [:]
        /// Addresses of panels that the page Service shows in frames.
        package var panels: [String] = []
        package var nodeName = ""
        /// Nil if single sign-on is off.
        package var singleSignOn: RelyingParty?
        /// Reads the files that members import.
        package var scoreFiles: (any ScoreFileReader)?
        package var now: @Sendable () -> Timestamp
        /// Returns that many bytes from a secure generator.
        package var random: @Sendable (Int) -> [UInt8]

        package init(now: @escaping @Sendable () -> Timestamp, random: @escaping @Sendable (Int) -> [UInt8]) {
            self.now = now
            self.random = random
        }
    }
}
