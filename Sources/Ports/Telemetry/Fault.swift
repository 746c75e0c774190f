/// Something that a node has found wrong, and that lasts until its cause is fixed.
package struct Fault: Sendable, Equatable {
    /// The value of the `kind` attribute in metrics, and the name of the check in `laurel doctor`.
    package enum Kind: String, Sendable, CaseIterable {
        /// A dependency has come back empty, older or foreign. Outages are of other kinds.
        case control, history, log
        case clocks, settings, regions, memory, disk, webhooks, payments
        case node, postgres, feed, checkpoints, idempotency, certificates, requests, latency
    }

    package let kind: Kind
    /// The cause, in whole sentences.
    package let message: String
    /// What the operator should do, in whole sentences.
    package let advice: String

    package init(_ kind: Kind, _ message: String, advice: String) {
        self.kind = kind
        self.message = message
        self.advice = advice
    }
}
