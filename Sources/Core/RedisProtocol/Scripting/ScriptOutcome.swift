/// How a script ended.
package enum ScriptOutcome: Hashable, Sendable {
    /// It returned or raised an error, and the reply is written. Its writes count in both cases, as in Redis.
    case finished
    /// It doesn't compile, and the error is written.
    case invalid
    /// It reached a limit, and no reply is written. The caller undoes its writes.
    case stopped(ScriptLimit)
}

/// A limit that stops a script. `pcall` can't catch it.
package enum ScriptLimit: Hashable, Sendable {
    case time, memory, nesting, reply
    /// A limit on the commands that the script calls.
    case host

    /// The error reply.
    package var message: String {
        let name =
            switch self {
            case .time: "time"
            case .memory: "memory"
            case .nesting: "nesting"
            case .reply: "reply size"
            case .host: "command"
            }
        return "ERR Script exceeded the \(name) limit and changed nothing"
    }
}
