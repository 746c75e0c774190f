package import Leaderboards

/// The messages that wait for delivery, shared by all nodes.
package protocol MailQueue: Sendable {
    /// Does nothing if the ID is known. Returns false unless `admits` accepts the numbers of waiting messages.
    /// Links and other mail are counted apart.
    func addMail(_ mail: QueuedMail, if admits: @escaping @Sendable (_ ofPayer: Int, _ ofAll: Int) -> Bool) async throws
        -> Bool
    /// Nil if no message is waiting.
    func nextMailDue() async throws -> Timestamp?
    /// Counts an attempt for a message that is due, and hides it from other callers until `end`.
    /// Links go first. Payers take turns in the order of their names, each with their oldest message.
    func leaseMail(after payer: String, at now: Timestamp, until end: Timestamp) async throws -> QueuedMail?
    func postponeMail(_ id: String, until due: Timestamp) async throws
    /// Erases a message but remembers its ID, and forgets the messages queued before `horizon`.
    func finishMail(_ id: String, forgettingBefore horizon: Timestamp) async throws

    /// The addresses of a tenant's owners and admins that are verified, or that the operator has given.
    func warningRecipients(in tenant: TenantID) async throws -> [String]
}

package struct QueuedMail: Hashable, Sendable {
    package let id: String
    package let sealed: [UInt8]
    package let queuedAt: Timestamp
    package let attemptCount: Int
    package var payer = ""
    package var isLink = false

    package init(id: String, sealed: [UInt8], queuedAt: Timestamp, attemptCount: Int = 0) {
        self.id = id
        self.sealed = sealed
        self.queuedAt = queuedAt
        self.attemptCount = attemptCount
    }
}
