package import Leaderboards

/// An erasure that has begun, with all that a node needs to finish it.
package struct PendingErasure: Hashable, FieldCoded {
    package enum Step: UInt8, Sendable {
        /// Starts at the first leaderboard, in place of the player's pending erasure.
        case begin
        /// Returns the player's pending erasure, if any.
        case resume
        /// Restarts and returns any erasure of the project whose lease has expired.
        case takeOver
        case renew, save, finish
    }

    /// How long after its last step a node takes it over.
    package static let lease = Duration.seconds(10)

    package var user: [UInt8] = []
    package var kind = ErasureKind.complete
    /// For the audit log.
    package var tenant = ""
    package var actor = ""
    package var requestID = ""
    /// A random number. Steps of an attempt that another has replaced change nothing.
    package var attempt: UInt64
    /// The last leaderboard that was swept.
    package var last: String?
    package var leaseEnd = Timestamp(seconds: 0)
    package var isTakenOver = false

    package init(attempt: UInt64) { self.attempt = attempt }

    package static let layout = Layout(Self.init, .fixed(\.attempt))
        .then(.bytes(\.user), .enumCase(\.kind), .text(\.tenant), .text(\.actor), .text(\.requestID))
        .then(.optionalText(\.last), .time(\.leaseEnd), .flag(\.isTakenOver))
}
