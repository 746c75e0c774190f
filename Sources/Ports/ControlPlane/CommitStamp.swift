package import Leaderboards

/// Tells apart two commits with the same revision.
///
/// A database that fails over to a lagging standby, or is restored, uses revisions again. Neither the revision nor the
/// connection shows this: other nodes' commits can hide the first, and a proxy the second. So a reader that follows
/// revisions keeps the stamp of the last commit that it has read, and starts again if the database has another.
package struct CommitStamp: Hashable, Sendable, Codable {
    private let text: String

    /// The stamp of revision 0, before the first commit.
    package static let start = CommitStamp(text: "")

    private init(text: String) { self.text = text }

    /// From the parts of the commit's audit entry that are never redacted.
    package init(at time: Timestamp, action: String, requestID: String) {
        text = "\(time.milliseconds) \(action) \(requestID)"
    }
}
