internal import Logging
internal import NIOCore
internal import RedisProtocol
internal import Tenancy

// Sends a subscriber its messages between the replies to its commands.
extension RedisConnection {
    struct Listening {
        let subscriber: Subscriber
        /// Notices a revoked API key while no messages arrive.
        let timer: RepeatedTask
        /// The caller whose rights were last compared with the topics.
        var checked: Caller?
    }

    /// Follows the session's subscriber after a command may have changed it, or the connection has closed.
    func updateListening() {
        if context == nil { session.subscriber.take()?.cancel() }
        if listening?.subscriber !== session.subscriber {
            listening?.timer.cancel()
            listening?.subscriber.cancel()
            listening = session.subscriber.map { subscriber in
                subscriber.onMessages { [self] in pushMessagesSoon() }
                let timer = eventLoop.scheduleRepeatedTask(initialDelay: .seconds(1), delay: .seconds(1)) { [self] _ in
                    pushMessages()
                }
                return Listening(subscriber: subscriber, timer: timer)
            }
        }
        if listening != nil, keepsListening() { pushMessagesSoon() }
    }

    func pushMessagesSoon() { eventLoop.execute { self.pushMessages() } }

    /// Sends one portion, so that other connections get their turn.
    private func pushMessages() {
        // A task has a copy of the session, and may be about to confirm a subscription or to change the protocol.
        guard state.activity != .task, let subscriber = listening?.subscriber, keepsListening(), state.takesOutput
        else { return }
        var writer = ReplyWriter(version: session.version)
        if subscriber.drain(into: &writer, byteCountMax: 1 << 16) { pushMessagesSoon() }
        output.writeImmutableBuffer(writer.buffer)
        sendOutput()
    }

    /// Closes the connection of a subscriber that has overflowed or lost its rights, as Redis does.
    private func keepsListening() -> Bool {
        guard let subscriber = listening?.subscriber else { return false }
        session.revalidate()
        if subscriber.hasOverflowed {
            shared.logger.notice("disconnected a slow Redis subscriber of project \(subscriber.project)")
        } else if let caller = session.caller, caller === listening?.checked || caller.mayListen(as: subscriber) {
            listening?.checked = caller
            return true
        }
        subscriber.cancel()
        context?.close(promise: nil)
        return false
    }
}
