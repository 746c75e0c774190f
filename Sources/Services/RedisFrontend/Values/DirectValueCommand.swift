internal import Leaderboards
internal import NIOCore
internal import RedisProtocol
internal import ShardEngine

/// A direct command on a string, a hash or a set, which goes from the request's bytes to the value store and the
/// record.
///
/// It writes no errors. It declines whatever is wrong or unusual, and `CommandRunner` then runs the command.
struct DirectValueCommand {
    typealias Bytes = UnsafeRawBufferPointer

    let verb: ValueVerb
    let operand: Int
    let scanPlace: UInt64
    let arguments: PipelineCommand.Ranges
    let bytes: Bytes
    let replyByteCountMax: Int

    private subscript(index: Int) -> Bytes { bytes[arguments[index]] }

    /// False if it declines. It has then changed and written nothing.
    func run(on store: OpenValueStore, _ reply: inout ReplyWriter, _ record: inout RecordBuilder) -> Bool {
        withUnsafeTemporaryAllocation(byteCount: PreparedCommand.keyByteCountMax + 8, alignment: 8) { memory in
            guard !record.isFull, let slot = store.slot(of: self[1], at: scanPlace, using: memory), suits(slot.kind)
            else {
                return false
            }
            return verb.isWrite ? change(slot, store, &reply, &record) : read(slot, store, &reply)
        }
    }

    private func suits(_ kind: ValueKind?) -> Bool {
        switch (kind, verb) {
        case (nil, _), (_, .set), (_, .setIfAbsent), (_, .setIfPresent), (_, .setex), (_, .expire): true
        case (.string, .get), (.string, .incrby), (.set, .sadd), (.set, .scard), (.set, .sismember): true
        case (.hash, .hget), (.hash, .hmget), (.hash, .hgetall), (.hash, .hexists), (.hash, .hlen): true
        case (.hash, .hset), (.hash, .hmset), (.hash, .hincrby): true
        default: false
        }
    }

    // MARK: Reading

    private func read(_ slot: OpenValueStore.Slot, _ store: OpenValueStore, _ reply: inout ReplyWriter) -> Bool {
        switch verb {
        case .get: reply.bulkOrNull(slot.string)
        case .hget: reply.bulkOrNull(store.field(self[2], in: slot))
        case .hexists, .sismember: reply.integer(store.field(self[2], in: slot) == nil ? 0 : 1)
        case .hlen, .scard: reply.integer(slot.fieldCount)
        case .hmget: return readFields(slot, store, &reply)
        case .hgetall: return readAll(slot, &reply)
        default: preconditionFailure("not a read")
        }
        return true
    }

    private func readFields(_ slot: OpenValueStore.Slot, _ store: OpenValueStore, _ reply: inout ReplyWriter) -> Bool {
        let start = reply.buffer.writerIndex
        reply.arrayHeader(arguments.count - 2)
        for index in 2..<arguments.count {
            reply.bulkOrNull(store.field(self[index], in: slot))
            guard reply.buffer.writerIndex - start <= min(replyByteCountMax, ShardBatch.roundByteCount) else {
                reply.buffer.moveWriterIndex(to: start)
                return false
            }
        }
        return true
    }

    private func readAll(_ slot: OpenValueStore.Slot, _ reply: inout ReplyWriter) -> Bool {
        let count = slot.fieldCount
        guard var runs = slot.packedFields, max(count * 64, runs.byteCount + 16) <= replyByteCountMax else {
            return false
        }
        reply.mapHeader(count)
        reply.bulks(count: 2 * count, byteCountMax: runs.byteCount) { runs.next()! }
        return true
    }

    // MARK: Changing

    private func change(
        _ slot: OpenValueStore.Slot, _ store: OpenValueStore, _ reply: inout ReplyWriter, _ record: inout RecordBuilder
    ) -> Bool {
        switch verb {
        case .setIfAbsent where slot.kind != nil, .setIfPresent where slot.kind == nil: reply.null()
        case .set, .setIfAbsent, .setIfPresent, .setex:
            let deadline = operand == 0 ? nil : deadline(from: store.now)
            guard store.set(slot, to: self[verb == .setex ? 3 : 2], until: deadline, into: &record) else {
                return false
            }
            reply.ok()
        case .expire:
            if slot.kind != nil { store.expire(slot, at: deadline(from: store.now), into: &record) }
            reply.integer(slot.kind == nil ? 0 : 1)
        case .hset, .hmset:
            let added = store.put(.hash, in: slot, into: &record, count: arguments.count / 2 - 1) {
                (self[2 * $0 + 2], self[2 * $0 + 3])
            }
            guard let added else { return false }
            if verb == .hset { reply.integer(added) } else { reply.ok() }
        case .sadd:
            let added = store.put(.set, in: slot, into: &record, count: arguments.count - 2) {
                (self[$0 + 2], Bytes(start: nil, count: 0))
            }
            guard let added else { return false }
            reply.integer(added)
        case .incrby:
            return add(to: slot.string, &reply) { store.set(slot, to: $0, until: slot.deadline, into: &record) }
        case .hincrby:
            return add(to: store.field(self[2], in: slot), &reply) { sum in
                store.put(.hash, in: slot, into: &record, count: 1) { _ in (self[2], sum) } != nil
            }
        default: preconditionFailure("not a write")
        }
        return true
    }

    private func deadline(from now: Timestamp) -> Timestamp {
        Timestamp(milliseconds: now.milliseconds + Int64(operand))
    }

    /// Adds the operand to a number, has the sum's text stored, and replies with the sum.
    private func add(to old: Bytes?, _ reply: inout ReplyWriter, store: (Bytes) -> Bool) -> Bool {
        let number: Int64? = if let old { parseInteger(Span<UInt8>(_unsafeBytes: old)) } else { 0 }
        guard case (let sum, false)? = number?.addingReportingOverflow(Int64(operand)) else { return false }
        let isStored = withUnsafeTemporaryAllocation(byteCount: 20, alignment: 1) { text in
            store(Bytes(rebasing: text[..<writeInteger(sum, to: text)]))
        }
        if isStored { reply.integer(sum) }
        return isStored
    }
}

extension ReplyWriter {
    fileprivate mutating func bulkOrNull(_ bytes: UnsafeRawBufferPointer?) {
        if let bytes { bulk(bytes) } else { null() }
    }
}
