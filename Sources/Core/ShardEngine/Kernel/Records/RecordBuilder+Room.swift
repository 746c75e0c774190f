package import ShardModel

// A step can't be undone, so it makes sure of its room before it changes anything (docs/internals/log.md).
//
// One score and one closing are bounded by the limits of a definition. A loop over them looks at the record's real
// length before each. A loop that can't stop halfway measures its operations with their own encoders, and reserves the sum.
extension RecordBuilder {
    /// Where a step began.
    package struct StepStart {
        package let byteCount: Int
        fileprivate let operationCount: Int
        fileprivate let cause: EventCause
    }

    package mutating func beginStep() -> StepStart {
        (isPutOff, reservedByteCount, exemptByteCount) = (false, 0, 0)
        return StepStart(byteCount: byteCount, operationCount: operationCount, cause: cause)
    }

    /// Whether a step has written more than there was room for.
    package var hasOverflowed: Bool { !hasRoom(for: 0) }

    /// Removes the operations of a step. The shard still has their changes, and must be dropped.
    package mutating func removeOperations(since start: StepStart) {
        writer.truncate(to: start.byteCount)
        (operationCount, cause, namedSet) = (start.operationCount, start.cause, 0)
    }

    func hasRoom(for count: Int) -> Bool { byteCount + count <= room.byteCountMax }

    /// Whether there is room for a short operation that the step can do without.
    var hasSpareRoom: Bool { !isFull && hasRoom(for: reservedByteCount + 1024) }

    /// Whether due work may go on. It leaves most of a record to commands.
    package var hasRoomForDueWork: Bool {
        byteCount - exemptByteCount < RecordRoom.dueWorkByteCountMax && hasRoom(for: room.closingByteCountMax)
    }

    /// The length of an operation with its tag. The record stays as it is.
    mutating func measure(_ write: (inout ByteWriter) -> Void) -> Int {
        let start = writer.count
        write(&writer)
        defer { writer.truncate(to: start) }
        return 1 + writer.count - start
    }

    mutating func measure(_ operation: some LoggedOperation) -> Int { measure { operation.write(to: &$0) } }

    /// Throws unless `count` more bytes fit. If they would fit another record, the command is put off.
    mutating func reserve(_ count: Int) throws(Refusal) {
        try requireCapacity(count)
        guard hasRoom(for: count) else { throw putOff() }
        reservedByteCount = count
    }

    /// Throws if no record has room for `count` bytes.
    func requireCapacity(_ count: Int) throws(Refusal) {
        if count > emptyRoom { throw room.refusal }
    }

    mutating func requireRoomForClosing() throws(Refusal) {
        guard hasRoom(for: room.closingByteCountMax) else { throw putOff() }
    }

    /// Asks the node to repeat the command in a later record. Whatever the command has done so far must be safe to repeat.
    mutating func putOff() -> Refusal {
        isPutOff = true
        return .objection(.busy)
    }

    /// The room of a record without operations.
    var emptyRoom: Int { room.byteCountMax - headerByteCount }

    /// Where a batch leaves its other scores to the next record.
    struct BatchEnd {
        fileprivate let byteCount: Int
        fileprivate let work: Int
    }

    /// For a batch that begins now. A single batch stays below `pendingByteCountMax`, so that other requests aren't
    /// refused. It also pauses for them after `Work.stepMax`. Its first score is always within both limits.
    var batchEnd: BatchEnd {
        BatchEnd(
            byteCount: max(room.pendingByteCountMax / 4 * 3, byteCount + room.byteCountMax / 8),
            work: work + Work.stepMax)
    }

    func isBefore(_ end: BatchEnd) -> Bool { byteCount < end.byteCount && work < end.work }

    /// Estimates of what scores cost beyond their own entries. The unit is moving an entry in one season.
    enum Work {
        /// About 20 ms.
        static let stepMax = 4096
        static let newSeason = 2
        static let newLevel = 8

        static func score(inLevelWithWindows count: Int) -> Int { 4 + 3 * count }
    }
}

extension RecordRoom {
    /// Due work stops at this length of a record.
    static let dueWorkByteCountMax = 256 << 10

    /// Upper bound for one score, with its levels, new seasons and reviews.
    var scoreByteCountMax: Int { min(48 << 10, byteCountMax / 4) }
    /// Upper bound for closing one season, with its winners and rewards, and for a score after that.
    var closingByteCountMax: Int { min(176 << 10, byteCountMax / 4 * 3) }

    /// The error for a command that fits no record.
    package var refusal: Refusal { .limitReached(what: "bytes of changes at once", limit: byteCountMax) }
}
