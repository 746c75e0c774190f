internal import Leaderboards
import NodeCalls
internal import RedisProtocol
internal import ShardModel

/// An authorised EVAL or EVALSHA (docs/internals/transactions.md).
///
/// Between nodes it is `EVAL source numkeys key… argument… grant`, so its owner needs neither the cache nor the API key.
final class ScriptCall: Sendable {
    let script: Script
    let project: String
    let grant: ScriptGrant
    /// `KEYS` and `ARGV`, as the client wrote them.
    let names: [Argument]
    let values: [Argument]
    let declaredKeys: [LeaderboardKey]
    /// Counts the subscribers for PUBLISH. Nil on any node but the client's.
    let broker: Broker?

    /// - Parameter arguments: from `numkeys` on
    init(
        _ script: Script, _ arguments: ArgumentList, project: String, grant: ScriptGrant, broker: Broker? = nil
    ) throws(CommandError) {
        guard let count = arguments.first?.integer else { throw .notAnInteger }
        guard count >= 0 else { throw CommandError("ERR Number of keys can't be negative") }
        guard count < arguments.count else {
            throw CommandError("ERR Number of keys can't be greater than number of args")
        }
        let names = Array(arguments.dropFirst().prefix(count))
        declaredKeys = try names.map { name throws(CommandError) in
            guard name.count <= PreparedCommand.keyByteCountMax else { throw .keyIsTooLong }
            return LeaderboardKey(project: project, name: try name.qualified(by: grant.database))
        }
        values = Array(arguments.dropFirst(1 + count))
        (self.script, self.project, self.grant, self.names, self.broker) = (script, project, grant, names, broker)
    }

    /// Precondition: the arguments come from another node. A client could forge the grant.
    convenience init(forwarded arguments: Arguments, project: String) throws(CommandError) {
        let last = arguments.count - 1
        guard let grant: ScriptGrant = try? decodeRequest(Array(arguments[last])) else { throw .syntax }
        try self.init(Script(arguments[1]), arguments[2..<last], project: project, grant: grant)
    }

    var forwarded: Arguments {
        let head = [Argument("EVAL".utf8), script.source[...], Argument(String(names.count).utf8)]
        return head + names + values + [grant.encoded[...]]
    }

    /// Whether all of the project's keys are in one shard.
    var keysLieTogether: Bool { LeaderboardKey(project: project, id: "").liesTogether }

    /// The keys that decide where it runs. Where they lie together, any permitted key leads to the shard.
    var routingKeys: [LeaderboardKey] {
        guard declaredKeys.isEmpty, keysLieTogether else { return declaredKeys }
        return [LeaderboardKey(project: project, name: grant.patterns.first?.stem ?? [])]
    }
}

extension ScriptCall: Equatable {
    static func == (left: ScriptCall, right: ScriptCall) -> Bool { left === right }
}

extension PreparedCommand {
    init(_ call: ScriptCall) {
        (name, command, arguments) = (.eval, .script(call), call.forwarded)
        (keys, isWrite, destinationCount) = (call.routingKeys, call.grant.mayWrite, 0)
    }

    var isScript: Bool { name == .eval }
}

extension Script {
    init(_ source: Argument) throws(CommandError) {
        do { self = try Script(source: Array(source)) } catch { throw CommandError(error.message) }
    }
}
