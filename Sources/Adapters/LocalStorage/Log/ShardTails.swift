internal import Leaderboards
internal import ShardModel
internal import StoragePorts

/// The last record of a shard: what the next one must follow.
struct ShardTail: Hashable {
    var position: LogPosition
    var number: UInt64
    var epoch: UInt64
    var hash: ChainHash
}

extension ShardTail {
    /// For a new log: the first record is appended after `.start` and continues the foundation.
    init(_ foundation: LogFoundation) {
        self.init(position: .start, number: foundation.number, epoch: foundation.epoch, hash: foundation.hash)
    }
}

/// The last record of every shard, by shard number.
struct ShardTails: Equatable {
    private var tails: [ShardTail?] = []

    subscript(shard: ShardID) -> ShardTail? {
        get { Int(shard.number) < tails.count ? tails[Int(shard.number)] : nil }
        set {
            let index = Int(shard.number)
            if index >= tails.count {
                tails.append(contentsOf: repeatElement(nil, count: index + 1 - tails.count))
            }
            tails[index] = newValue
        }
    }

    var positions: [ShardID: LogPosition] {
        tails.indices.reduce(into: [:]) { $0[ShardID(UInt16($1))] = tails[$1]?.position }
    }

    /// The oldest of the last records. Everything from there on must be kept.
    var oldestPosition: LogPosition? { tails.lazy.compactMap { $0?.position }.min() }
}

/// The fields of a record that link it to the previous one.
struct RecordLink {
    var shard: ShardID
    var number: UInt64
    var epoch: UInt64
    var previousHash: ChainHash

    /// Reads the link from a record in the layout of `LogRecord+Codec`.
    init(_ record: UnsafeRawBufferPointer) {
        shard = unsafe ShardID(UInt16(truncatingIfNeeded: record.halfWord(at: 8) >> 16))
        epoch = unsafe record.word(at: 16)
        number = unsafe record.word(at: 40)
        previousHash = unsafe ChainHash(low: record.word(at: 48), high: record.word(at: 56))
    }

    /// Why the record can't follow the shard's last one, or nil. Without a last one it must be the first.
    func problem(following tail: ShardTail?) -> String? {
        let expected = (tail?.number ?? 0) + 1
        guard number == expected else { return "record \(number) of shard \(shard) where \(expected) was due" }
        guard previousHash == tail?.hash ?? .zero else {
            return "record \(number) of shard \(shard) does not continue the hash chain"
        }
        guard epoch >= tail?.epoch ?? 0 else {
            return "record \(number) of shard \(shard) has epoch \(epoch) after epoch \(tail?.epoch ?? 0)"
        }
        return nil
    }
}
