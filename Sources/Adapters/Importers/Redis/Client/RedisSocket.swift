import Foundation
import NIOCore
import RedisProtocol

/// An authenticated, blocking connection to one server of the Redis protocol.
final class RedisSocket {
    let endpoint: RedisEndpoint
    private(set) var channel: BlockingChannel
    private var parser = ReplyParser.forRedis
    /// Nil unless a lost connection is opened again.
    private var expectedIdentity: String?

    /// Each stall takes a tenth of a second.
    private static let stallCountMax = 600
    private static let outageMax = Duration.seconds(60)
    private static let durableIdentity = "durable"

    init(_ endpoint: RedisEndpoint) throws {
        self.endpoint = endpoint
        channel = try BlockingChannel(to: endpoint)
        if let password = endpoint.password { _ = try ask(words("AUTH", endpoint.user, password)) }
        if endpoint.database != 0 { _ = try ask(words("SELECT", String(endpoint.database))) }
    }

    /// Tries every half second, which also lets the server finish the commands of the lost connection.
    static func reconnect(to endpoint: RedisEndpoint) throws -> RedisSocket {
        let end = ContinuousClock.now + outageMax
        var hasWarned = false
        while true {
            usleep(500_000)
            do {
                let socket = try RedisSocket(endpoint)
                // A tunnel or proxy accepts connections even while the server is down.
                _ = try socket.info("server")
                if hasWarned { endpoint.notify("\(endpoint.name) is back.") }
                return socket
            } catch let problem as RedisProblem where problem.isDisconnection && .now < end {
                if !Swift.exchange(&hasWarned, with: true) {
                    endpoint.notify("Warning: \(endpoint.name) is unreachable. Retrying for up to a minute.")
                }
                try endpoint.checkInterruption()
            }
        }
    }

    var name: String { endpoint.name }

    /// From now on, continues on a new connection after losing one, unless the server may have lost data.
    func enableReconnecting() throws { expectedIdentity = try identity() }

    /// Throws if the reply is an error.
    func ask(_ command: Words) throws -> Reply {
        let reply = try ask(each: [command])[0]
        if case .error(let text) = reply { throw problem(text) }
        return reply
    }

    /// Waits while the server refuses commands temporarily, and throws if none passes for a minute. Also throws if a node
    /// of a Redis Cluster no longer serves a key.
    ///
    /// Precondition: it is harmless to repeat the commands from any one on.
    func ask(each commands: [Words]) throws -> [Reply] {
        var replies: [Reply] = []
        var stallCount = 0
        while replies.count < commands.count {
            // Also those that passed after a refused one: an expiry has no effect before its key is written.
            let latest = try exchange(commands[replies.count...])
            for case .error(let text) in latest {
                if text.hasPrefix("MOVED ") || text.hasPrefix("ASK ") { throw movingSlots }
                if text.hasPrefix("CLUSTERDOWN ") || text.hasPrefix("NOAUTH ") { throw problem(text) }
            }
            let passed = latest.prefix { !$0.isTemporaryRefusal }
            replies += passed
            guard let refusal = latest.dropFirst(passed.count).first else { break }
            stallCount = passed.isEmpty ? stallCount + 1 : 0
            if stallCount > Self.stallCountMax { throw unexpected(refusal) }
            usleep(100_000)
        }
        return replies
    }

    /// The fields of a section of INFO, or none if an ACL denies the command.
    func info(_ section: String) throws -> [String: String] { try ask(each: [words("INFO", section)])[0].info }

    /// Calls `take` with each part of a scan.
    func scan(_ command: Words, _ options: Words = [], _ take: (Words) throws -> Void) throws {
        var cursor = "0"
        repeat {
            guard let part = try ask(command + words(cursor, "COUNT", "1000") + options).scanned else { throw foreign }
            try take(part.items)
            cursor = part.cursor
        } while cursor != "0"
    }

    func unexpected(_ reply: Reply) -> RedisProblem { reply.errorText.map(problem) ?? foreign }

    var movingSlots: RedisProblem {
        RedisProblem(
            "Hash slots are moving to or from \(name), so keys could be missed. "
                + "Run the command again when the resharding or failover has finished.")
    }

    private func problem(_ text: String) -> RedisProblem {
        let isAboutPassword = text.hasPrefix("NOAUTH") || text.hasPrefix("WRONGPASS")
        let advice = isAboutPassword ? " The password comes from \(endpoint.passwordOrigin)." : ""
        return RedisProblem("The server at \(name) says: \(text)\(advice)")
    }

    private var foreign: RedisProblem { RedisProblem("The server at \(name) isn't Redis.") }

    /// Stays the same while the server keeps its data: across restarts of a durable Laurel, but not of Redis.
    private func identity() throws -> String? {
        guard let durability = try info("persistence")["durability"] else { return try info("server")["run_id"] }
        return durability == Self.durableIdentity ? durability : nil
    }

    private func exchange(_ commands: ArraySlice<Words>, attemptsLeft: Int = 5) throws -> [Reply] {
        do {
            channel.send(commands)
            return try commands.map { _ in try nextReply() }
        } catch let problem as RedisProblem where problem.isDisconnection && expectedIdentity != nil && attemptsLeft > 0
        {
            // A cursor may not survive a restart.
            if expectedIdentity == Self.durableIdentity, commands.contains(where: { $0[0].text.hasSuffix("SCAN") }) {
                throw problem
            }
            let fresh = try Self.reconnect(to: endpoint)
            guard try fresh.identity() == expectedIdentity else {
                throw RedisProblem("The server at \(name) has restarted or failed over, so the copy isn't current.")
            }
            (channel, parser) = (fresh.channel, .forRedis)
            return try exchange(commands, attemptsLeft: attemptsLeft - 1)
        }
    }

    private func nextReply() throws -> Reply {
        while true {
            do { if let reply = try parser.next() { return reply } } catch { throw foreign }
            parser.append(try receive())
        }
    }

    private func receive() throws -> ByteBuffer {
        if let bytes = try channel.receive(timeoutSeconds: 5) { return bytes }
        endpoint.notify("Warning: \(name) hasn't replied for 5 s.")
        for _ in 5..<30 {
            try endpoint.checkInterruption()
            guard let bytes = try channel.receive(timeoutSeconds: 1) else { continue }
            endpoint.notify("\(name) is back.")
            return bytes
        }
        let advice = endpoint.tls == nil ? "" : " Without TLS, its address begins with redis://."
        throw RedisProblem("The server at \(name) hasn't replied for 30 s." + advice)
    }
}
