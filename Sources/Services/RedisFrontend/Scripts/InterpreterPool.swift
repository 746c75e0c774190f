internal import Leaderboards
internal import RedisProtocol
internal import Synchronization

/// The idle interpreters of the process. One is reused only for the same project and rights.
enum InterpreterPool {
    /// Sendable because only the thread that has taken it from the pool uses it.
    private struct Entry: @unchecked Sendable {
        let project: String
        let grant: ScriptGrant
        let interpreter = ScriptInterpreter(seed: .random(in: 0 ... .max))
    }

    private static let idleCountMax = 32
    /// The most recently used last.
    private static let idle = Mutex<[Entry]>([])

    static func withInterpreter<Value, Failure>(
        of project: String, _ grant: ScriptGrant, _ body: (ScriptInterpreter) throws(Failure) -> Value
    ) throws(Failure) -> Value {
        let found: Entry? = idle.withLock { idle in
            guard let index = idle.lastIndex(where: { $0.project == project && $0.grant == grant }) else { return nil }
            return idle.remove(at: index)
        }
        let entry = found ?? Entry(project: project, grant: grant)
        defer {
            idle.withLock { idle in
                if idle.count == idleCountMax {
                    let victim = FairShare.victim(
                        among: idle.indices, of: project, owner: { idle[$0].project }, order: { UInt64($0) })
                    idle.remove(at: victim)
                }
                idle.append(entry)
            }
        }
        return try body(entry.interpreter)
    }
}
