import Foundation
import RedisProtocol
import Synchronization

/// Collects which matching keys and members change in a Redis.
///
/// One thread per master reads its writes, so the master's buffer doesn't grow while the target is slow.
final class ChangeFeed {
    /// Whether the writes come from `MONITOR` instead of replication.
    let isMonitoring: Bool

    private let masters: [RedisSocket]
    private let backlog: Backlog
    private var markerCount = 0

    /// Every change after it returns is collected.
    init(of source: RedisDatabase, matching pattern: String, isMonitoring: Bool) throws {
        (masters, self.isMonitoring) = (source.servers, isMonitoring)
        for master in masters {
            let version = try master.ask(words("INFO", "server")).info["redis_version"] ?? ""
            if source.isLaurel
                || version.split(separator: ".").compactMap({ Int($0) }).lexicographicallyPrecedes([6, 2])
            {
                throw RedisProblem("--follow needs Redis 6.2 or later, or Valkey, as its source.")
            }
            _ = try Self.replication(of: master)
        }
        backlog = Backlog(pattern: GlobPattern(Array(pattern.utf8)[...]), database: source.entry.endpoint.database)
        for master in masters.map(\.endpoint) {
            Thread.detachNewThread { [backlog] in backlog.fill(from: master, isMonitoring: isMonitoring) }
        }
        for master in masters { while try !backlog.hasReached(0, of: master.name) { usleep(1000) } }
    }

    deinit { backlog.state.withLock { $0.isClosed = true } }

    /// Waits until all changes that the masters have made so far are collected.
    func synchronize() throws {
        for master in masters {
            let (offset, end) = (try offset(of: master), ContinuousClock.now + .seconds(120))
            while try !backlog.hasReached(offset, of: master.name) {
                guard .now < end else {
                    throw RedisProblem("The writes of \(master.name) are two minutes late, so the copy isn't current.")
                }
                usleep(1000)
            }
        }
    }

    func takeChanges() -> [Bytes: KeyChange] { backlog.state.withLock { exchange(&$0.changes, with: [:]) } }

    /// Considers the changes that haven't been taken.
    func hasChange(to key: Bytes, where matches: (KeyChange) -> Bool) -> Bool {
        backlog.state.withLock { $0.changes[key].map(matches) ?? false }
    }

    private func offset(of master: RedisSocket) throws -> Int {
        let offset = try Self.replication(of: master)["master_repl_offset"].flatMap { Int($0) }
        if isMonitoring {
            markerCount += 1
            _ = try master.ask(MonitorStream.marker(markerCount))
            return markerCount
        }
        guard let offset else { throw RedisProblem("\(master.name) has no replication offset. Add --monitor.") }
        return offset
    }

    /// Throws unless the server is a master.
    private static func replication(of master: RedisSocket) throws -> [String: String] {
        let info = try master.ask(words("INFO", "replication")).info
        guard info["role"] == "master" else {
            throw RedisProblem("--follow needs a master, and \(master.name) isn't one.")
        }
        return info
    }
}

/// What the reading threads share with the copying one.
private final class Backlog: Sendable {
    struct State {
        var changes: [Bytes: KeyChange] = [:]
        /// By the master's name.
        var offsets: [String: Int] = [:]
        var failure: RedisProblem?
        var isClosed = false
    }

    let state = Mutex(State())
    private let pattern: GlobPattern
    private let database: Bytes

    init(pattern: GlobPattern, database: Int) {
        (self.pattern, self.database) = (pattern, Array(String(database).utf8))
    }

    func hasReached(_ offset: Int, of master: String) throws -> Bool {
        let (reached, failure) = state.withLock { ($0.offsets[master], $0.failure) }
        if let failure { throw failure }
        return reached ?? -1 >= offset
    }

    /// Returns when the stream fails or the feed is closed.
    func fill(from master: RedisEndpoint, isMonitoring: Bool) {
        let name = master.name
        do {
            var stream: any WriteStream = try isMonitoring ? MonitorStream(of: master) : ReplicationStream(of: master)
            while !state.withLock({ $0.isClosed }) {
                state.withLock { $0.offsets[name] = stream.offset }
                guard let command = try stream.next() else { continue }
                for (key, change) in try changes(by: command, in: stream.database) where pattern.matches(key[...]) {
                    state.withLock { $0.changes[key, default: KeyChange(isFromClient: false)].merge(change) }
                }
            }
        } catch {
            let failure = RedisProblem("\(name) can't be followed, so the copy isn't current. \(error)")
            state.withLock { $0.failure = failure }
        }
    }

    private func changes(by command: Words, in selected: Bytes) throws -> [(key: Bytes, change: KeyChange)] {
        let (name, arguments) = (command[0].text.uppercased(), Array(command.dropFirst()))
        switch name {
        case "FLUSHDB" where selected == database, "SWAPDB" where arguments.contains(database), "FLUSHALL":
            // Clearing the old server after the switch must not clear the new one.
            throw RedisProblem("It has run \(name), which isn't copied.")
        case "EVAL", "EVALSHA":
            throw RedisProblem("It replicates whole scripts. Set lua-replicate-commands to yes.")
        case "SWAPDB": return []
        default:
            let isArriving = (name == "MOVE" || name == "COPY") && arguments.contains(database)
            return selected == database || isArriving ? KeyChange.all(by: name, arguments) : []
        }
    }
}
