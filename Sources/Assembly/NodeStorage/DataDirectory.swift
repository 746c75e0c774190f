import ControlPlane
import Foundation
package import Leaderboards
package import LocalStorage
package import NodeRuntime
package import NodeSettings
package import StoragePorts

/// The data directory:
///
///     node.yaml        its format, the number of shards and the node's number
///     copy             marks a node of a restored copy (`CopyMarker`)
///     admin.key        the admin key of project `default`, readable only by its owner
///     operator.key     the operator's token for the admin API, readable only by its owner
///     pepper           secret that the digests of keys depend on, readable only by its owner
///     control.sqlite   tenants, projects and keys, unless they are in Postgres
///     control-copy.sqlite  a copy of those in Postgres, for a start during an outage
///     databases.json   the installation's ID, and the progress of its control database and history
///     audit.spool      audit entries that wait for the control database, during an outage
///     history.reached  digest of the Postgres URL at which the node last opened its history
///     clock.json       the trusted time when the node last ran
///     log/             the commit log
///     log.mark         how far the node has seen its log go; shards.mark in a cluster
///     checkpoints/     RocksDB
///     feed-spool/      records that were cut from the log before the history had their events
///     feed-bookmarks/  the history's last places, during its outage
///     mirrors/         checkpoints of mirrored regions
package struct DataDirectory {
    static let format = 1

    package let path: String
    package let shardCount: Int
    package let nodeNumber: UInt64
    let keysSeed: KeyPepper?

    package var keyPath: String { path + "/admin.key" }
    package var operatorTokenPath: String { path + "/operator.key" }

    /// Opens a directory that a node has created, for commands that must not create one. Unless `shards` is set, the
    /// directory's own number counts.
    package init(existing settings: Settings) throws {
        let file = settings.dataDirectory + "/node.yaml"
        guard let text = try Self.read(file) else {
            throw StartError("\(settings.dataDirectory) is not a data directory of Laurel")
        }
        var settings = settings
        if settings.sources["shards"] == nil { settings.shardCount = try Self.parse(text, file).shardCount }
        try self.init(settings)
    }

    /// Opens the directory, or creates it if it is missing.
    package init(_ settings: Settings) throws {
        path = settings.dataDirectory
        keysSeed = settings.keysSeed.map { KeyPepper(bytes: $0) }
        try Self.create(path)
        let file = path + "/node.yaml"
        let stored = try Self.read(file).map { try Self.parse($0, file) }
        (shardCount, nodeNumber) = (settings.shardCount, stored?.node ?? UInt64.random(in: 1...UInt64.max))
        if let stored {
            if stored.shardCount == settings.shardCount { return }
            // A node that a cluster has refused for its shard count has stored nothing, and may try another.
            guard settings.cluster.name != nil, !hasStore, !FileManager.default.fileExists(atPath: logPath) else {
                throw StartError(
                    "\(path) was made with \(stored.shardCount) shards, and \(settings.shardCount) are configured: the setting can't change, not even after a division, so set shards to \(stored.shardCount)"
                )
            }
        }
        let text = "format: \(Self.format)\nshards: \(shardCount)\nnode: \(nodeNumber)\n"
        try Self.write(text, to: file, mode: 0o644)
    }

    /// Whether a node or a finished restore has set the directory up.
    package static func exists(at path: String) -> Bool { FileManager.default.fileExists(atPath: path + "/node.yaml") }

    /// Creates an empty directory, unless there is one.
    package static func create(_ path: String) throws {
        do {
            try make(path)
        } catch {
            throw StartError("the data directory \(path) can't be created: \(error.localizedDescription)")
        }
    }

    private static func parse(_ text: String, _ file: String) throws -> (shardCount: Int, node: UInt64) {
        var values: [String: UInt64] = [:]
        for line in text.split(separator: "\n") {
            let parts = line.split(separator: ":", maxSplits: 1)
            guard parts.count == 2 else { continue }
            values[String(parts[0])] = UInt64(parts[1].trimmingCharacters(in: .whitespaces))
        }
        guard let format = values["format"], let shards = values["shards"].flatMap(Int.init(exactly:)),
            let node = values["node"]
        else { throw StartError("\(file) is damaged") }
        guard format == Self.format else {
            throw StartError("\(file): format \(format) is from a newer version of Laurel")
        }
        return (shards, node)
    }

    /// - Parameter foundations: the points that the first records of a new log continue from, by shard
    package func openLog(
        _ settings: Settings, foundations: [ShardID: LogFoundation] = [:],
        didSync: (@Sendable (Double) -> Void)? = nil, _ say: @escaping @Sendable (String) -> Void
    ) throws -> SegmentedLog {
        try requireOwnLog()
        var options = SegmentedLogOptions()
        options.didSync = didSync
        options.segmentByteCount = settings.logSegmentBytes
        options.writeMethod =
            switch settings.logWriteMethod {
            case .automatic: .automatic
            case .ring: .ring
            case .plain: .plain
            }
        return try SegmentedLog.open(directory: path + "/log", options: options, foundations: foundations) {
            say("Log: \($0)")
        }
    }

    /// A node creates its store after it has opened the log.
    package var hasStore: Bool { FileManager.default.fileExists(atPath: path + "/checkpoints") }

    package func openStore() throws -> RocksDBCheckpointStore {
        try RocksDBCheckpointStore(.init(directory: path + "/checkpoints"))
    }

    /// The checkpoints of a mirrored region.
    package func openStore(ofRegion region: String) throws -> RocksDBCheckpointStore {
        let directory = path + "/mirrors/" + region
        try Self.create(directory)
        return try RocksDBCheckpointStore(.init(directory: directory + "/checkpoints"))
    }

    package var logPath: String { path + "/log" }

    /// For commands that read a standalone node's data. Opening a missing log would create an empty one.
    ///
    /// - Parameter advice: what to do instead for a cluster's node
    package func requireLog(advice: String) throws {
        guard FileManager.default.fileExists(atPath: logPath) else {
            throw StartError("\(logPath) is missing. A cluster's node has no log of its own: \(advice)")
        }
    }

    /// For a cluster's node. It would take a standalone node's checkpoints as proof that the shared log has lost records, and
    /// quarantine their shards in the whole cluster.
    package func requireNoStandaloneData() throws {
        guard FileManager.default.fileExists(atPath: logPath) else { return }
        // A cluster's node doesn't need this log, so it may start beside one that can't be read.
        guard let written = try? SegmentedLog.verify(directory: logPath).lastPositions, !written.isEmpty else { return }
        let store = try openStore()
        defer { store.close() }
        for shard in (0..<shardCount).map({ ShardID(UInt16($0)) }) where written[shard] == nil {
            // This checkpoint isn't from the directory's own log: the node has served in a cluster since.
            if try !store.serials(of: .shardManifest, shard: shard).isEmpty { return }
        }
        throw StartError(
            "\(path) has the data of a standalone node, which a cluster can't continue. "
                + "Start with an empty directory, or bring the data along with laurel backups migrate")
    }

    package func nodeConfiguration(_ settings: Settings, incarnation: UInt64) -> NodeConfiguration {
        var configuration = NodeConfiguration()
        configuration.shardCount = shardCount
        configuration.durability = settings.durability == .relaxed ? .relaxed : .durable
        configuration.memoryBytesMax = settings.memoryBytesMax
        configuration.checkpointBytes = settings.checkpointBytes
        configuration.limitShards(
            idempotencyBytes: settings.idempotencyBytes, attachmentBytes: settings.attachmentBytes,
            trashRetention: .seconds(settings.purgeAfterSeconds))
        configuration.checkpointAge = .seconds(settings.checkpointSeconds)
        configuration.scrubInterval = configuration.checkpointAge
        configuration.hotReads = settings.cluster.hotReads
        configuration.node = nodeNumber
        configuration.incarnation = incarnation
        if settings.limits == .small { configuration.shrinkLimits() }
        return configuration
    }

    /// The same for all starts of a node.
    package var nodeName: String { "\(nodeNumber)" }

    /// Nil if there is no such file. An unreadable file is an error, or it would be overwritten with a new one.
    static func read(_ path: String) throws -> String? {
        guard FileManager.default.fileExists(atPath: path) else { return nil }
        do {
            return try String(contentsOfFile: path, encoding: .utf8)
        } catch {
            throw StartError("\(path) can't be read: \(error.localizedDescription)")
        }
    }

    static func write(_ text: String, to path: String, mode: mode_t) throws {
        try write(Array(text.utf8), to: path, mode: mode)
    }

    /// Writes a file atomically: after a power cut it is complete or missing.
    static func write(_ bytes: [UInt8], to path: String, mode: mode_t) throws {
        let temporary = path + ".new"
        unlink(temporary)
        let file = open(temporary, O_WRONLY | O_CREAT | O_EXCL, mode)
        guard file >= 0 else { throw StartError("\(temporary) can't be written: \(String(cString: strerror(errno)))") }
        defer { close(file) }
        guard Glibc.write(file, bytes, bytes.count) == bytes.count, fsync(file) == 0, rename(temporary, path) == 0
        else {
            throw StartError("\(path) can't be written: \(String(cString: strerror(errno)))")
        }
        sync(parent(of: path))
    }

    /// Renames the directory durably, replacing an empty one. Its log and stores must be closed.
    func move(to target: String) throws {
        Self.sync(path)
        guard rename(path, target) == 0 else {
            throw StartError("\(path) can't be renamed to \(target): \(String(cString: strerror(errno)))")
        }
        Self.sync(Self.parent(of: target))
    }

    /// Creates a directory and its missing parents. Each new name is synced, or a power cut could remove it with everything below.
    static func make(_ path: String) throws {
        var created: [String] = []
        var level = path
        while ![".", "/"].contains(level), !FileManager.default.fileExists(atPath: level) {
            created.append(level)
            level = parent(of: level)
        }
        try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: true)
        for directory in created.reversed() { sync(parent(of: directory)) }
    }

    /// Not Foundation's `deletingLastPathComponent`, which crashes if the path is a single letter.
    private static func parent(of path: String) -> String {
        let names = path.split(separator: "/")
        let parent = names.dropLast().joined(separator: "/")
        if path.hasPrefix("/") { return "/" + parent }
        return parent.isEmpty ? "." : parent
    }

    /// Syncs the names in a directory. A directory without read permission can't be opened, and isn't synced.
    static func sync(_ directory: String) {
        let descriptor = open(directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
        guard descriptor >= 0 else { return }
        fsync(descriptor)
        close(descriptor)
    }
}
