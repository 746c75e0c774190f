internal import Leaderboards
internal import ShardModel
internal import StoragePorts

/// An append with its result. The caller must be told outside the lock.
struct DecidedAppend {
    let completion: AppendCompletion
    let result: Result<LogPosition, AppendError>
    func announce() { completion(result) }
}

/// Decides which appends go into the log, and in which order. Has the log's state, but no files.
///
/// An append is checked against its shard's last record and then holds the shard until it has a result. A second append
/// to the same shard waits and is then checked against that result. Records collect in `filling` while the writer works
/// on the previous group. If `filling` is full, appends wait in order.
struct AppendQueue {
    /// Once false, new appends are rejected and accepted ones are finished.
    var isOpen = true
    /// Why the log accepts no more appends.
    private(set) var failure: String?
    private(set) var tails: ShardTails
    private(set) var filling = GroupBuffer()
    private(set) var segments: SegmentIndex
    /// Three buffers in all: one fills, one is written, and the callers of one are being told.
    private var spares = [GroupBuffer(), GroupBuffer()]
    /// Checked and holding their shard, but `filling` was full. See `accept` for the room.
    private var waitingForRoom: [(request: LogAppend, room: Int)] = []
    /// Not checked yet: another append holds the shard.
    private var waitingForShard: [ShardID: [LogAppend]] = [:]
    private var isHeld = [Bool](repeating: false, count: 1 << 16)
    private let recordByteCountMax: Int
    private let groupBodyByteCountMax: Int
    private let togetherByteCountMax: Int

    init(tails: ShardTails, segments: SegmentIndex, options: SegmentedLogOptions) {
        self.tails = tails
        self.segments = segments
        recordByteCountMax = options.recordByteCountMax
        groupBodyByteCountMax = options.groupBodyByteCountMax
        togetherByteCountMax = options.togetherByteCountMax
    }

    // MARK: Appending

    /// Accepts a request, or returns why not.
    mutating func enqueue(_ request: LogAppend) -> AppendError? {
        guard isOpen else { return .closed }
        if let failure { return .failed(failure) }
        let shard = request.record.shard
        if isHeld[Int(shard.number)] {
            waitingForShard[shard, default: []].append(request)
            return nil
        }
        return admit(request)
    }

    /// Accepts all requests for one group, or returns why none is accepted.
    mutating func enqueue(together requests: [LogAppend]) -> AppendError? {
        guard isOpen else { return .closed }
        if let failure { return .failed(failure) }
        let byteCount = requests.reduce(0) { $0 + $1.record.bytes.count }
        guard byteCount <= togetherByteCountMax else {
            return .invalid("the records have \(byteCount) bytes together; the limit is \(togetherByteCountMax)")
        }
        for (index, request) in requests.enumerated() {
            guard let error = hold(for: request) else { continue }
            for earlier in requests[..<index] { isHeld[Int(earlier.record.shard.number)] = false }
            return error
        }
        for (index, request) in requests.enumerated() { accept(request, room: index == 0 ? byteCount : 0) }
        return nil
    }

    private mutating func admit(_ request: LogAppend) -> AppendError? {
        if let error = hold(for: request) { return error }
        accept(request, room: request.record.bytes.count)
        return nil
    }

    /// Checks a request and holds its shard, or returns why not.
    private mutating func hold(for request: LogAppend) -> AppendError? {
        let shard = request.record.shard
        if isHeld[Int(shard.number)] { return .invalid("shard \(shard) has an append in flight") }
        let tail = tails[shard]
        guard request.expected == tail?.position else { return .conflict(last: tail?.position) }
        if let problem = problem(of: request.record, following: tail) { return .invalid(problem) }
        isHeld[Int(shard.number)] = true
        return nil
    }

    /// - Parameter room: bytes that must be free in the group; 0 if the request joins the group of the one before
    private mutating func accept(_ request: LogAppend, room: Int) {
        if waitingForRoom.isEmpty, hasRoom(room) { place(request) } else { waitingForRoom.append((request, room)) }
    }

    private func problem(of record: EncodedRecord, following tail: ShardTail?) -> String? {
        let count = record.bytes.count
        if count > recordByteCountMax {
            return "a record has \(count) bytes; the limit is \(recordByteCountMax)"
        }
        let (isWhole, link) = unsafe record.bytes.withUnsafeBytes { bytes in
            unsafe ((try? LogRecord.validate(bytes)) == count, bytes.count >= 64 ? RecordLink(bytes) : nil)
        }
        // Reject what a later opening would reject, since one bad record would keep the whole log from opening.
        guard isWhole, let link, link.shard == record.shard, link.number == record.number else {
            return "the record's bytes don't match its description"
        }
        return link.problem(following: tail)
    }

    private func hasRoom(_ byteCount: Int) -> Bool {
        byteCount == 0 || filling.isEmpty || filling.bodyByteCount + byteCount <= groupBodyByteCountMax
    }

    private mutating func place(_ request: LogAppend) {
        let link = unsafe request.record.bytes.withUnsafeBytes { unsafe RecordLink($0) }
        filling.add(request.record, link: link, completion: request.completion)
    }

    // MARK: The writer's side

    /// The group to write next, if there is one.
    mutating func takeGroup() -> GroupBuffer? {
        guard !filling.isEmpty, let empty = spares.popLast() else { return nil }
        let group = filling
        filling = empty
        var placed = 0
        while placed < waitingForRoom.count, hasRoom(waitingForRoom[placed].room) {
            place(waitingForRoom[placed].request)
            placed += 1
        }
        waitingForRoom.removeFirst(placed)
        return group
    }

    /// Call when the group is durable. Returns the appends that were waiting for its shards and are now refused.
    mutating func complete(_ group: GroupBuffer, at position: UInt64) -> [DecidedAppend] {
        segments.extend(from: position, to: position + UInt64(group.byteCount), checksum: group.checksum)
        for append in group.appends {
            tails[append.shard] = ShardTail(
                position: LogPosition(position + UInt64(append.offset)), number: append.number, epoch: append.epoch,
                hash: append.hash)
        }
        return release(group)
    }

    /// Call when the group's callers have been told. The buffer is used again.
    mutating func recycle(_ group: GroupBuffer) {
        group.removeAll()
        spares.append(group)
    }

    /// Ends the log. Returns all waiting appends, none of which was written.
    mutating func fail(_ reason: String) -> [DecidedAppend] {
        guard failure == nil else { return [] }
        failure = reason
        var waiting = filling.appends.map(\.completion) + waitingForRoom.map(\.request.completion)
        for shard in waitingForShard.keys.sorted() { waiting += waitingForShard[shard]!.map(\.completion) }
        filling.removeAll()
        waitingForRoom = []
        waitingForShard = [:]
        return waiting.map { DecidedAppend(completion: $0, result: .failure(.failed(reason))) }
    }

    mutating func beginSegment(_ header: SegmentHeader) {
        segments.begin(.init(header: header), end: header.firstPosition)
    }
    mutating func removeSegments(below position: UInt64) -> [SegmentIndex.Segment] {
        segments.removeSegments(below: min(position, tails.oldestPosition?.value ?? 0))
    }

    /// Frees the shards of a group, written or not. Returns the same as `complete`.
    mutating func release(_ group: GroupBuffer) -> [DecidedAppend] {
        for append in group.appends { isHeld[Int(append.shard.number)] = false }
        guard !waitingForShard.isEmpty else { return [] }
        var refused: [DecidedAppend] = []
        for append in group.appends {
            guard var requests = waitingForShard.removeValue(forKey: append.shard) else { continue }
            while !requests.isEmpty, !isHeld[Int(append.shard.number)] {
                let request = requests.removeFirst()
                if let error = admit(request) {
                    refused.append(DecidedAppend(completion: request.completion, result: .failure(error)))
                }
            }
            if !requests.isEmpty { waitingForShard[append.shard] = requests }
        }
        return refused
    }
}
