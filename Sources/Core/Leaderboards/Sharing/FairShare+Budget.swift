internal import Synchronization

extension FairShare {
    /// Memory for buffers. An owner gets half at most, and leaves room for the next.
    package final class Budget: Sendable {
        fileprivate let share: Mutex<FairShare>

        package init(byteCountMax: Int) { share = Mutex(FairShare(capacity: byteCountMax)) }
    }

    /// The memory of one buffer, which returns to the budget with the last reference.
    package final class Reservation: Sendable {
        private let budget: Budget
        private let owner: Owner
        private let byteCount = Atomic(0)

        package init(of owner: Owner, in budget: Budget) {
            self.budget = budget
            self.owner = owner
        }

        deinit { resize(to: 0) }

        package var mayGrow: Bool { budget.share.withLock { $0.admits(for: owner) } }

        package func resize(to new: Int) {
            let growth = new - byteCount.exchange(new, ordering: .relaxed)
            budget.share.withLock { $0.charge(growth, to: owner) }
        }

        /// Resizes the buffer unless the owner's other buffers have used up the share. Then the caller must drop it.
        package func hold(_ new: Int) -> Bool {
            resize(to: 0)
            guard mayGrow else { return false }
            resize(to: new)
            return true
        }
    }
}
