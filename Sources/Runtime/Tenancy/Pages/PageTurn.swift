package import ControlPlane
internal import Leaderboards

/// Who pays for work outside of the game's API. Each has its own allowance, so that none can use up another's.
package enum PagePayer: Hashable, Sendable {
    /// Dashboard pages, forms and admin API calls.
    case members(TenantID)
    /// Downloads and uploads, which take long.
    case transfers(TenantID)
    /// Public pages.
    case visitors(ProjectID)
}

/// One of the few requests that a payer may run at once on this node. It counts as long as this object lives.
package final class PageTurn: Sendable {
    let payer: PagePayer
    private let gate: FairShare<PagePayer>.Gate

    /// The listeners bound the total. A smaller one could be filled with a few tenants' slow downloads.
    static func makeGate() -> FairShare<PagePayer>.Gate {
        .init(slotCount: 1 << 20, slotsPerOwner: 4, waiterCountMax: 256)
    }

    init?(of payer: PagePayer, at gate: FairShare<PagePayer>.Gate) async {
        guard await withCheckedContinuation({ waiter in gate.enter(payer) { waiter.resume(returning: $0) } }) else {
            return nil
        }
        (self.payer, self.gate) = (payer, gate)
    }

    deinit { gate.leave(payer) }
}
