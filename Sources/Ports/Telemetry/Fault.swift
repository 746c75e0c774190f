/// Something that a node has found wrong, and that lasts until its cause is fixed.
package struct Fault: Sendable, Equatable {
    /// The value of the `kind` attribute in metrics, and the name of the check in `laurel doctor`.
    package enum Kind: String, Sendable, CaseIterable {
        /// A dependency has come back empty, older or foreign. Outages are of other kinds.
        case control, history, log
        case clocks, settings, regions, memory, disk, webhooks, payments
        /// What a node has raised as it logged it, and no other kind's alert covers.
        case configuration, network, mail, jobs
        case node, postgres, feed, checkpoints, idempotency, certificates, requests, latency
    }

    package let kind: Kind
    /// The cause, in whole sentences.
    package let message: String
    /// What the operator should do, in whole sentences.
    package let advice: String
    /// Whether nothing fails yet, or the operator may have meant it. A warning raises no alert.
    package private(set) var isWarning = false

    package static func warning(_ kind: Kind, _ message: String, advice: String) -> Fault {
        var fault = Fault(kind, message, advice: advice)
        fault.isWarning = true
        return fault
    }

    package init(_ kind: Kind, _ message: String, advice: String) {
        self.kind = kind
        self.message = message
        self.advice = advice
    }
}
