package import Leaderboards

/// Clears a leaderboard, or undoes that.
package struct ClearCommand: Hashable, Sendable, FieldCoded {
    package struct Undo: Hashable, Sendable, FieldCoded {
        /// Selects a copy in the trash. Nil for that of the last clear.
        package var deletedAt: Timestamp?
        /// Whether later scores and rules may go to the trash in exchange.
        package var isForced: Bool

        package init(deletedAt: Timestamp? = nil, isForced: Bool = false) {
            (self.deletedAt, self.isForced) = (deletedAt, isForced)
        }

        package static let layout = Layout(Self.init, .optionalTime(\.deletedAt), .flag(\.isForced))
    }

    package var undo: Undo?
    /// An idempotency key.
    package var requestKey: String?

    package init(undo: Undo? = nil, requestKey: String? = nil) { (self.undo, self.requestKey) = (undo, requestKey) }

    package static let layout = Layout(Self.init, .optional(\.undo), .optionalText(\.requestKey))

    /// Explains `Objection.noClearToUndo`.
    package static let noClearAdvice = "There is no such clear to undo. It may have been undone, or purged."
    /// Explains `Objection.changedSinceClear`.
    package static let changedAdvice =
        "The leaderboard has new scores, players or rules since the clear. To move them to the deleted leaderboards "
        + "and undo the clear anyway, use force."
}

package struct ClearOutcome: Hashable, Sendable, FieldCoded {
    /// False for a retry, and if there was nothing to clear.
    package var isChange: Bool
    /// The visible all-time entries afterwards.
    package var entryCount: Int
    /// The copy in the trash that has the removed scores.
    package var removed: DeletedLeaderboard?
    /// The windows whose running season pays no rewards, because another copy has paid them.
    package var paidWindows: [String]

    package init(isChange: Bool, entryCount: Int, removed: DeletedLeaderboard?, paidWindows: [String]) {
        (self.isChange, self.entryCount, self.removed, self.paidWindows) = (isChange, entryCount, removed, paidWindows)
    }

    package static let layout = Layout(
        Self.init, .flag(\.isChange), .count(\.entryCount), .optional(\.removed), .texts(\.paidWindows))
}
