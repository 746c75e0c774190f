internal import Cryptography
internal import Foundation
package import Leaderboards
package import ShardEngine
import ShardModel

/// The content of a backup: `manifest.json`, written last. A directory without one isn't a backup.
///
/// `seal` is the SHA-256 of the file with 64 zeros in place of the seal, which detects any change. Fields added later
/// are optional. `format` increases when older versions could misread a field.
package struct BackupManifest: Hashable, Sendable, Codable {
    package static let format = 1

    package var format = BackupManifest.format
    package var seal = String(repeating: "0", count: 64)
    /// The version of Laurel that wrote it.
    package var laurel: String
    package var source: Source
    package var shardCount: Int
    /// Start and end of the last run, RFC 3339.
    package var begun: String
    package var ended = ""
    package var control: FileSeal?
    /// The dumps of earlier runs, oldest first.
    package var earlierControls: [EarlierControl]?
    /// A snapshot of the history database, and its changes since.
    package var history: FileSeal?
    package var historyChanges: FileSeal?
    /// Why the last run couldn't read the history. `history` is then from an earlier run, or missing.
    package var historyFailure: String?
    /// Each shard's last record at the latest moment that can be restored, by shard number. The backup has everything that
    /// these depend on, which isn't certain for later records (`RestoreCut`). Nil: all records.
    package var cut: [UInt64]?
    /// The shards that have records, ascending.
    package var shards: [ShardBackup] = []

    package struct EarlierControl: Hashable, Sendable, Codable {
        package var file: FileSeal
        /// It has all changes until this time, in milliseconds since 1970.
        package var time: Int64
    }

    /// The source of a backup: a standalone node or a cluster.
    package struct Source: Hashable, Sendable, Codable {
        package var cluster: String?
        /// Number of the node that sent the data.
        package var node: UInt64

        package init(cluster: String?, node: UInt64) {
            self.cluster = cluster
            self.node = node
        }

        /// Whether a later backup of `other` can be added.
        package func isSame(as other: Source) -> Bool {
            // The admin API rounds numbers beyond `Int64`, and a stopped node's directory doesn't.
            let isSameNode = node > Int64.max ? Double(node) == Double(other.node) : node == other.node
            return cluster == other.cluster && (cluster != nil || isSameNode)
        }

        package var name: String { cluster.map { "cluster \($0)" } ?? "node \(node)" }
    }
}

/// The files of one shard.
package struct ShardBackup: Hashable, Sendable, Codable {
    package var shard: UInt16
    /// The oldest first.
    package var checkpoints: [Checkpoint] = []
    /// Oldest first. There may be gaps between them, which are bridged by checkpoints.
    package var logs: [Log] = []
    /// When those gaps begin. Older versions don't note that.
    package var gaps: [Gap]?
    /// The last computed `Shard.stateHash`, and the record after which it was computed.
    package var stateHash: String?
    package var stateNumber: UInt64?

    package var files: [FileSeal] { checkpoints.map(\.file) + logs.map(\.file) }

    package struct Checkpoint: Hashable, Sendable, Codable {
        package var file: FileSeal
        /// The last record that it reflects.
        package var number: UInt64
        package var hash: String
        package var epoch: UInt64
        /// Position in the source's log.
        package var position: UInt64
        /// The shard's time: milliseconds since 1970.
        package var time: Int64

        package init(_ manifest: ShardManifest, _ file: FileSeal) {
            self.file = file
            number = manifest.number
            hash = manifest.hash.description
            epoch = manifest.epoch
            position = manifest.position.value
            time = manifest.time.milliseconds
        }
    }

    package struct Log: Hashable, Sendable, Codable {
        package var file: FileSeal
        package var first: UInt64
        package var last: UInt64
        /// Chain hash before the first record and after the last.
        package var previousHash: String
        package var hash: String
        package var epoch: UInt64
        /// Position of the last record in the source's log.
        package var position: UInt64
        /// Times of the first and the last record that have one.
        package var firstTime: Int64?
        package var lastTime: Int64?
    }

    /// Records that were truncated between two runs.
    package struct Gap: Hashable, Sendable, Codable {
        /// The last record before them, or 0.
        package var after: UInt64
        /// When the earlier run began, in milliseconds since 1970. None of them was acknowledged until then.
        package var time: Int64
    }

    /// The shard's time at the end of the backup.
    var latestTime: Int64 { (checkpoints.map(\.time) + logs.compactMap(\.lastTime)).max() ?? 0 }

    /// The last record in the backup.
    package var end: (number: UInt64, hash: String, position: UInt64)? {
        let checkpoint = checkpoints.last.map { ($0.number, $0.hash, $0.position) }
        guard let log = logs.last, log.last > checkpoint?.0 ?? 0 else { return checkpoint }
        return (log.last, log.hash, log.position)
    }

    /// The highest epoch of all records.
    package var epochMax: UInt64 { max(checkpoints.map(\.epoch).max() ?? 0, logs.map(\.epoch).max() ?? 0) }
}

extension BackupManifest {
    /// All files except those of shards.
    package var databaseFiles: [FileSeal] {
        (earlierControls ?? []).map(\.file) + [control, history, historyChanges].compactMap { $0 }
    }

    /// Carries the dumps of earlier runs over. Call it after `control` is set.
    package mutating func keepControls(of before: BackupManifest?) {
        earlierControls = before?.earlierControls
        guard let before, let file = before.control, file != control, let time = Timestamp(rfc3339: before.begun) else {
            return
        }
        earlierControls = (earlierControls ?? []) + [EarlierControl(file: file, time: time.milliseconds)]
    }

    /// The first dump with all changes until `time`, and then the one before it. Without a time, only the latest.
    package func controls(at time: Timestamp?) -> [FileSeal] {
        guard let control else { return [] }
        guard let time, let earlier = earlierControls else { return [control] }
        let count = earlier.prefix { $0.time < time.milliseconds }.count
        return (earlier.map(\.file) + [control]).prefix(count + 1).suffix(2).reversed()
    }

    /// The file's content, with its seal.
    package func encoded() -> [UInt8] {
        var copy = self
        copy.seal = Self.noSeal
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
        // Nothing in it can fail to be encoded.
        var bytes = Array(try! encoder.encode(copy)) + [0x0A]
        let place = Self.sealPlace(in: bytes)!
        let seal = SHA256.digest(of: bytes).bytes.hexadecimal
        bytes.replaceSubrange(place, with: seal.utf8)
        return bytes
    }

    package init(_ bytes: [UInt8]) throws(BackupError) {
        guard let place = Self.sealPlace(in: bytes) else { throw .damaged("isn't the manifest of a backup") }
        var unsealed = bytes
        unsealed.replaceSubrange(place, with: Self.noSeal.utf8)
        guard SHA256.digest(of: unsealed).bytes.hexadecimal.utf8.elementsEqual(bytes[place]) else {
            throw .damaged("was changed: its seal doesn't match")
        }
        struct Format: Decodable { var format: Int }
        let decoder = JSONDecoder()
        guard let format = try? decoder.decode(Format.self, from: Data(bytes)).format else {
            throw .damaged("can't be read")
        }
        guard format == Self.format else { throw .damaged("format \(format) is from a newer version of Laurel") }
        guard let manifest = try? decoder.decode(BackupManifest.self, from: Data(bytes)) else {
            throw .damaged("can't be read")
        }
        self = manifest
    }

    private static let noSeal = String(repeating: "0", count: 64)

    /// The place of the seal's digits.
    private static func sealPlace(in bytes: [UInt8]) -> Range<Int>? {
        let key = Array(#""seal" : ""#.utf8)
        guard let start = Data(bytes).range(of: Data(key))?.upperBound, bytes.count >= start + 64 else { return nil }
        return start..<start + 64
    }
}

extension ChainHash {
    /// Reads what `description` writes.
    package init?(hexadecimal text: String) {
        guard text.utf8.count == 32, let high = UInt64(text.prefix(16), radix: 16),
            let low = UInt64(text.suffix(16), radix: 16)
        else { return nil }
        self.init(low: low.byteSwapped, high: high.byteSwapped)
    }
}
