package import Leaderboards

/// A log that mirrors another region's log and can replace it.
///
/// Each call is one step, takes at most seconds, and can be repeated safely.
package protocol MirroredLog: Sendable {
    /// The current state of the log and its origin. Throws if the log itself doesn't answer.
    func mirrorState() async throws(PromotionProblem) -> MirrorState
    /// Makes the origin refuse all records, permanently.
    func sealOrigin() async throws(PromotionProblem)
    /// Stores a note with the log, for later steps of the promotion.
    func keep(_ note: PromotionNote) async throws(PromotionProblem)
    /// Ends mirroring. From now on the log accepts records.
    func takeOver() async throws(PromotionProblem)
    /// The last known record of each shard.
    func tails() async throws(PromotionProblem) -> [ShardID: LogTail]
}

/// Why a step failed. A retry may succeed.
package struct PromotionProblem: Error, Hashable, Sendable, CustomStringConvertible {
    package var description: String

    package init(_ description: String) { self.description = description }
}

package struct MirrorState: Hashable, Sendable {
    package var name: String
    /// False once the log accepts records itself.
    package var isMirror: Bool
    /// Position of its last record; 0 if it has none.
    package var last: UInt64
    /// Time since the last contact with the origin, when the mirror was complete. Nil if not known.
    package var completeFor: Duration?
    /// Nil if the origin doesn't answer.
    package var origin: Origin?
    package var note: PromotionNote?

    package struct Origin: Hashable, Sendable {
        package var last: UInt64
        /// The origin refuses all records.
        package var isSealed: Bool

        package init(last: UInt64, isSealed: Bool) {
            self.last = last
            self.isSealed = isSealed
        }
    }

    package init(name: String, isMirror: Bool, last: UInt64) {
        self.name = name
        self.isMirror = isMirror
        self.last = last
    }
}

/// Facts about the origin at the time of the promotion, which can't be determined later.
package struct PromotionNote: Hashable, Sendable {
    /// Whether the origin was sealed and the mirror was complete.
    package var isFenced: Bool
    /// Position of the mirror's last record at that time.
    package var last: UInt64
    /// Records acknowledged during this time before the promotion, or later, are lost. Zero: none. Nil: not known.
    package var lossWindow: Duration?
    package var at: Timestamp

    package init(isFenced: Bool, last: UInt64, lossWindow: Duration?, at: Timestamp) {
        self.isFenced = isFenced
        self.last = last
        self.lossWindow = lossWindow
        self.at = at
    }
}
