package import Leaderboards

/// Identifies an event by the record that it is made from, so that it has the same id whenever it is made again:
/// `evt_12_8841_3_l2_9f31ab02`.
///
/// The last part is the beginning of the chain hash after the record. It tells two histories apart in which the same
/// record numbers have other contents, as after a restore.
package struct EventID: Hashable, Sendable, CustomStringConvertible {
    package var shard: ShardID
    package var record: UInt64
    /// The operation's place in the record, from 0.
    package var operation: Int
    package var type: EventType
    /// The ranking: 0 for all-time, else the window's place in the definition, from 1.
    package var board: Int
    package var chain: UInt32
    /// Replaces the record in the ids of a season's closing and settlement, which a restore can repeat: `evt_e_5c1f…`.
    package var seasonIdentity: String?
    /// The same for all other work that a restore redoes (`EventCause`), or 0.
    package var identity: UInt64 = 0

    package init(shard: ShardID, record: UInt64, operation: Int, type: EventType, board: Int, chain: UInt32) {
        self.shard = shard
        self.record = record
        self.operation = operation
        self.type = type
        self.board = board
        self.chain = chain
    }

    package var description: String {
        // Ids are in lower case. No type has the letter q.
        let code = type.isOptIn ? "q" + type.rawValue.lowercased() : String(type.rawValue)
        if let seasonIdentity { return "evt_\(code)_\(seasonIdentity)" }
        if identity != 0 { return "evt_\(code)_\(zeroPadded(identity, 16, radix: 16))" }
        let digits = zeroPadded(UInt64(chain), 8, radix: 16)
        return "evt_\(shard)_\(record)_\(operation)_\(code)\(board)_\(digits)"
    }

    /// The operation, if `identity` takes its place in the description.
    package func hiddenMark(at time: Timestamp) -> LogMark? {
        guard identity != 0, seasonIdentity == nil else { return nil }
        return LogMark(shard: shard, record: record, operation: operation, time: time)
    }
}
