package import Leaderboards
package import ShardModel
package import StoragePorts

/// Acknowledged records that a shard's log has lost and an operator has given up.
///
/// The log goes on after a record that it still has, with numbers and perhaps positions that were used before. So that
/// the two histories aren't confused, every record above that number with an epoch up to `epoch` is void for ever,
/// wherever it turns up: in a checkpoint, in gossip, in the log itself. Later claims have higher epochs.
///
/// The chain hash also tells the histories apart: a void record never fits the log. This type only says that the
/// difference was expected and isn't new damage.
package struct AcceptedLoss: Hashable, Sendable {
    /// The last record that is kept.
    package var number: UInt64
    package var position: LogPosition
    /// The chain hash after it.
    package var hash: ChainHash
    /// The highest epoch that any node may have used before.
    package var epoch: UInt64

    package init(number: UInt64, position: LogPosition, hash: ChainHash, epoch: UInt64) {
        self.number = number
        self.position = position
        self.hash = hash
        self.epoch = epoch
    }

    package func voids(number: UInt64, epoch: UInt64) -> Bool { number > self.number && epoch <= self.epoch }

    /// Nodes that couldn't be asked may have claimed the shard in the meantime. This leaves room for their epochs.
    package static let unknownEpochs: UInt64 = 1000
}

/// All accepted losses of one shard.
package struct AcceptedLosses: Hashable, Sendable {
    package var all: [AcceptedLoss]

    package init(_ all: [AcceptedLoss] = []) { self.all = all }

    package func voids(number: UInt64, epoch: UInt64) -> Bool {
        all.contains { $0.voids(number: number, epoch: epoch) }
    }

    /// A new claim must have a higher epoch.
    package var epoch: UInt64 { all.map(\.epoch).max() ?? 0 }

    /// Why a log with this end isn't the one for which the loss was accepted; nil if it is.
    package func problem(of end: LogTail?) -> String? {
        guard let last = all.max(by: { $0.epoch < $1.epoch }) else { return nil }
        guard let end else { return "the log is empty, and record \(last.number) was kept when a loss was accepted" }
        if end.epoch > last.epoch { return nil }
        if end.number == last.number, end.hash == last.hash, end.position == last.position { return nil }
        return end.number > last.number
            ? "the log contains records that were declared lost: record \(end.number) of epoch \(end.epoch), behind \(last.number)"
            : "the log ends with record \(end.number), and record \(last.number) was kept when a loss was accepted"
    }
}
