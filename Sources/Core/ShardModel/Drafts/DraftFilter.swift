package import Leaderboards

/// Which of the earlier scores a draft leaves out.
package struct DraftFilter: Hashable, Sendable {
    package static let userCountMax = 1000

    /// Scores of these users.
    package var users: Set<[UInt8]>
    /// Scores after this time.
    package var until: Timestamp?

    package init(users: Set<[UInt8]> = [], until: Timestamp? = nil) {
        self.users = users
        self.until = until
    }

    /// - Parameter time: at which the score counts
    package func admits(_ user: some Sequence<UInt8>, at time: Timestamp) -> Bool {
        if let until, time > until { return false }
        return users.isEmpty || !users.contains(Array(user))
    }
}
