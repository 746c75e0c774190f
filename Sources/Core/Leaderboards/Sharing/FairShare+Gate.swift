internal import Synchronization

extension FairShare {
    /// Slots for concurrent work, and a queue for the work that has none yet.
    package final class Gate: Sendable {
        package typealias Waiter = @Sendable (_ isAdmitted: Bool) -> Void

        private let slotsPerOwner: Int
        private let state: Mutex<(running: FairShare, waiting: Queue<Waiter>)>

        package init(slotCount: Int, slotsPerOwner: Int = .max, waiterCountMax: Int = .max) {
            self.slotsPerOwner = slotsPerOwner
            state = Mutex((FairShare(capacity: slotCount), Queue(capacity: waiterCountMax)))
        }

        /// Calls the waiter once. If it is admitted, it must `leave` later.
        package func enter(_ owner: Owner, _ waiter: @escaping Waiter) {
            let refused = state.withLock { $0.waiting.append(waiter, for: owner) }
            refused?(false)
            while let next = takeNext() { next(true) }
        }

        package func leave(_ owner: Owner) {
            state.withLock { state in
                state.running.release(of: owner)
                state.waiting.endTurn(of: owner)
            }
            while let next = takeNext() { next(true) }
        }

        private func takeNext() -> Waiter? {
            state.withLock { state in
                guard state.running.free > 0 else { return nil }
                let next = state.waiting.next { [running = state.running] in
                    running[$0] < slotsPerOwner && running.admits(for: $0)
                }
                if let next { state.running.charge(to: next.owner) }
                return next?.element
            }
        }
    }
}
