package import NIOCore

/// A connection with answers that its client hasn't been sent.
package protocol OutboxSender: AnyObject {
    func sendOutput()
}

/// Collects short answers to the clients of one event loop, and sends them together after everything that arrived has
/// been processed.
///
/// An answer that is sent at once wakes its client, and with one small request at a time these wake-ups are most of a
/// request's cost: the first answer of a burst wakes the client's machine, and the others find it awake. Long answers are
/// sent immediately, so that the client can start reading.
///
/// Used on its event loop only, hence `@unchecked Sendable`.
package final class Outbox: @unchecked Sendable {
    private let eventLoop: any EventLoop
    /// Answers are sent at once when as much as this has been collected.
    private let byteCountMax: Int
    private var senders: [any OutboxSender] = []
    /// Takes the place of `senders` while those send, which may add others.
    private var spare: [any OutboxSender] = []
    private var byteCount = 0
    private var isScheduled = false

    package init(_ eventLoop: any EventLoop, byteCountMax: Int) {
        self.eventLoop = eventLoop
        self.byteCountMax = byteCountMax
    }

    /// Makes a connection send its output soon. Call it once per flush.
    package func add(_ sender: any OutboxSender, byteCount: Int) {
        senders.append(sender)
        self.byteCount += byteCount
        if self.byteCount >= byteCountMax { return send() }
        if isScheduled { return }
        isScheduled = true
        // Runs after everything that the event loop already knows to be ready.
        eventLoop.execute {
            self.isScheduled = false
            self.send()
        }
    }

    private func send() {
        var due = exchange(&senders, with: exchange(&spare, with: []))
        byteCount = 0
        for sender in due { sender.sendOutput() }
        due.removeAll(keepingCapacity: true)
        spare = due
    }
}
