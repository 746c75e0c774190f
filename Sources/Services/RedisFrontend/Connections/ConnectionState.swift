/// The state of a `RedisConnection`: what it waits for, how far it is in its batch, and whether its socket may be used.
///
/// Every activity begins at `idle` and returns there. The only other transitions are:
///
///     running ⇄ stalled
///     running → task        scripts have messages to publish
///     task    → replying
///     yielding → running    a long run has been parsed
struct ConnectionState {
    enum Activity {
        case idle
        /// Waits for the coordinator of a rate limit.
        case charging
        /// A round of its `CommandGroup` is at the shards.
        case running
        /// The run continues once the client has read enough replies.
        case stalled
        /// Its commands are in a batch with those of other clients.
        case coalesced
        case transaction
        /// A command waits for entries.
        case blocked
        /// A task has a copy of the session.
        case task
        /// Calls the channel, whose events must not start further commands meanwhile.
        case replying
        /// Leaves the event loop to other sockets for a moment.
        case yielding
    }

    enum Input {
        case open
        /// The client exceeded its rate limit, so reading pauses briefly. Otherwise the node would be busy refusing
        /// commands.
        case throttled
        /// The client has closed its side. What it sent before still runs, up to a command that waits for entries.
        case draining
        /// The connection closes once everything is sent. Final.
        case ended
    }

    var activity = Activity.idle
    var input = Input.open
    /// The socket accepts more data. Cached, because asking the channel is expensive.
    var isWritable = true
    var isReadWanted = false
    /// Index of the batch's next command, and the number of its commands.
    var (next, batchEnd) = (0, 0)
    /// The rate limits allow the batch's commands up to this index. Nil until they are charged.
    var allowedEnd: Int?

    var isIdle: Bool { activity == .idle }
    var isBatchLeft: Bool { next < batchEnd }
    /// Whether commands may start, and messages may be pushed.
    var takesOutput: Bool { isWritable && input != .ended }
    var isDrained: Bool { input == .draining && isIdle && isWritable }
}
