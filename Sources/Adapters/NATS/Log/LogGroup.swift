package import Leaderboards

/// One of the streams that hold a cluster's log, with one subject for each shard.
///
/// A cluster has a few groups, so that the loss of one stream's leader delays only part of the shards. A shard's group
/// is `shard % count`, with the count fixed when the cluster is created.
package struct LogGroup: Hashable, Sendable {
    package let cluster: String
    package let number: Int
    package let count: Int
    private let prefix: String

    /// - Parameter cluster: 1 to 32 letters, digits, `-` and `_`, since it is part of subjects
    package init?(cluster: String, number: Int, count: Int) {
        let isName = cluster.utf8.allSatisfy(\.isNameByte)
        guard isName, 1...32 ~= cluster.utf8.count, 1...64 ~= count, 0..<count ~= number else { return nil }
        self.cluster = cluster
        self.number = number
        self.count = count
        prefix = "lrl.\(cluster).\(number)."
    }

    package static func number(of shard: ShardID, count: Int) -> Int { Int(shard.number) % count }

    package func contains(_ shard: ShardID) -> Bool { Self.number(of: shard, count: count) == number }

    package var stream: String { "LRL-\(cluster)-\(number)" }
    package var subjects: String { prefix + "*" }
    package func subject(of shard: ShardID) -> String { prefix + String(shard.number) }
    /// For `AppendSignal`. It has one token more than the subjects of the stream.
    var signalSubject: String { prefix + "signal.appended" }
    /// For copies of claims and releases.
    var ownerSubject: String { prefix + "signal.owner" }
    /// For nodes that can't call each other.
    var reachSubject: String { prefix + "signal.reach" }
    /// Nobody subscribes to it, which a live server reports at once.
    var probeSubject: String { prefix + "signal.probe" }

    /// Nil if the subject isn't in this group.
    func shard(of subject: String) -> ShardID? {
        guard subject.hasPrefix(prefix) else { return nil }
        let digits = subject.utf8.dropFirst(prefix.utf8.count)
        // Rejects leading zeros (`007`) and shards of other groups.
        guard let first = digits.first, 0x31...0x39 ~= first || digits.count == 1,
            let number = UInt16(Substring(digits))
        else { return nil }
        let shard = ShardID(number)
        return contains(shard) ? shard : nil
    }
}
