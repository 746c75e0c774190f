import Leaderboards
import RedisProtocol

// What the user should know before anything is written.
extension KeyCopy {
    /// Commands of operators, monitoring, replicas and this tool, which an application doesn't need.
    private static let operationalCommands = Set(
        """
        acl asking bgrewriteaof bgsave commandlog debug failover hpttl lastsave latency migrate module monitor psync \
        replconf replicaof restore-asking role save shutdown slaveof slowlog sync
        """.split(separator: " ").map(String.init))

    /// What the source's statistics show that won't work in Laurel.
    package func warnings() throws -> [String] {
        if source.isLaurel { return [] }
        let calls = try source.servers.flatMap { try $0.info("commandstats") }
        guard !calls.isEmpty else { return ["INFO is denied, so the source's commands and databases weren't checked."] }
        // The fields have names such as `cmdstat_script|load`.
        let fields = calls.filter { !$0.value.hasPrefix("calls=0,") }.map(\.key)
        let used = Set(fields.map { String($0.dropFirst("cmdstat_".count)) })
        var warnings = try scriptWarnings(used) + messageWarnings(used)
        let missing = try unsupported(used)
        if !missing.isEmpty {
            warnings.append("The source has run commands that Laurel doesn't have: \(missing.joined(separator: ", ")).")
        }
        let others = try source.entry.info("keyspace").keys.filter { $0 != "db\(source.entry.endpoint.database)" }
        if !others.isEmpty {
            let names = others.sorted().joined(separator: ", ")
            warnings.append(
                "The keys in \(names) aren't copied. Run the command once for each database.")
        }
        let (original, copy) = (source.entry.endpoint.database, target.entry.endpoint.database)
        if original != 0, copy == 0 {
            warnings.append(
                "Database \(original) becomes database 0. If clients still select it, end --to with /\(original).")
        }
        if try source.servers.contains(where: { try $0.info("stats")["evicted_keys", default: "0"] != "0" }) {
            warnings.append("The source evicts keys when its memory is full. Laurel doesn't.")
        }
        return warnings
    }

    /// One of the target's keys that the copy would replace or prune, or nil if it has none.
    package func endangeredKey(isPruning: Bool) throws -> String? {
        if isPruning { return try target.keys(matching: pattern).first?.text }
        if try target.servers.allSatisfy({ try $0.ask(each: [words("DBSIZE")])[0].number == 0 }) { return nil }
        let keys = try sourceKeys().filter { $0.count <= KeyHeader.keyByteCountMax }
        for batch in keys.chunks(of: RedisDatabase.batchSize) {
            let replies = try target.ask(each: batch.map { words("EXISTS") + [$0] })
            if let index = replies.firstIndex(of: .integer(1)) { return batch[index].text }
        }
        return nil
    }

    private func scriptWarnings(_ used: Set<String>) throws -> [String] {
        guard used.contains(where: { $0.hasPrefix("eval") }) else { return [] }
        if let refusal = try target.entry.ask(each: [words("EVAL", "return 1", "0")])[0].errorText {
            return ["The source has run scripts, but Laurel says: \(refusal)"]
        }
        guard used.contains(where: { $0.hasPrefix("evalsha") }) else { return [] }
        return ["Cached scripts aren't copied. Clients must send them again after NOSCRIPT, as most libraries do."]
    }

    private func messageWarnings(_ used: Set<String>) throws -> [String] {
        guard used.contains(where: { $0.hasSuffix("subscribe") }) else { return [] }
        let events = try source.entry.ask(each: [words("CONFIG", "GET", "notify-keyspace-events")])[0].elements?.last?
            .text
        return ["Pub/Sub messages aren't forwarded. Switch the subscribers together with the publishers."]
            + (events?.isEmpty == false ? ["The source sends keyspace notifications. Laurel doesn't."] : [])
    }

    private func unsupported(_ used: Set<String>) throws -> [String] {
        let names = used.filter { !Self.operationalCommands.contains(String($0.prefix { $0 != "|" })) }
            .subtracting(["config|resetstat", "config|rewrite"]).sorted()
        let known = try target.entry.ask(words("COMMAND", "INFO") + names.map { Array($0.utf8) }).elements ?? []
        return zip(names, known).filter { $0.1 == .null }.map { $0.0.uppercased().replacing("|", with: " ") }
    }
}
