package import Leaderboards

/// The messages that wait for delivery, shared by all nodes.
package protocol MailQueue: Sendable {
    /// Does nothing if the ID is known. Returns false if `waitingMax` messages are waiting already.
    func addMail(_ mail: QueuedMail, waitingMax: Int) async throws -> Bool
    /// Nil if no message is waiting.
    func nextMailDue() async throws -> Timestamp?
    /// Counts an attempt for the message that has been due longest, and hides it from other callers until `end`.
    func leaseMail(at now: Timestamp, until end: Timestamp) async throws -> QueuedMail?
    func postponeMail(_ id: String, until due: Timestamp) async throws
    /// Erases a message but remembers its ID, and forgets the messages queued before `horizon`.
    func finishMail(_ id: String, forgettingBefore horizon: Timestamp) async throws
}

package struct QueuedMail: Hashable, Sendable {
    package let id: String
    package let sealed: [UInt8]
    package let queuedAt: Timestamp
    package let attemptCount: Int

    package init(id: String, sealed: [UInt8], queuedAt: Timestamp, attemptCount: Int = 0) {
        self.id = id
        self.sealed = sealed
        self.queuedAt = queuedAt
        self.attemptCount = attemptCount
    }
}
