internal import Leaderboards
internal import RedisProtocol
internal import ShardEngine

// Expiry of keys: EXPIRE, PEXPIRE, EXPIREAT, PEXPIREAT, TTL, PTTL, EXPIRETIME, PEXPIRETIME, PERSIST.
//
// Relative times count from the record's time, which all commands in the record share.
extension CommandRunner {
    mutating func expire(
        _ name: Argument, _ expiry: Expiry, when conditions: ExpireConditions, _ record: inout RecordBuilder
    ) throws(CommandError) {
        let deadline = Timestamp(milliseconds: try expiry.deadline(now: now.milliseconds))
        guard let item = item(name) else { return reply.integer(0) }
        try item.requirePlain()
        guard conditions.allow(deadline, insteadOf: item.deadline) else { return reply.integer(0) }
        setDeadline(deadline, of: key(name), item, &record)
        reply.integer(1)
    }

    mutating func writeDeadline(of name: Argument, in unit: TimeUnit, since milliseconds: Int64) {
        guard let item = item(name) else { return reply.integer(-2) }
        guard let deadline = item.deadline else { return reply.integer(-1) }
        let left = deadline.milliseconds - milliseconds
        // Seconds are rounded to the nearest, as in Redis. Adding half a second could overflow.
        reply.integer(unit == .milliseconds ? left : left / 1000 + (left % 1000 >= 500 ? 1 : 0))
    }

    mutating func persist(_ name: Argument, _ record: inout RecordBuilder) {
        guard let item = item(name), item.deadline != nil else { return reply.integer(0) }
        setDeadline(nil, of: key(name), item, &record)
        reply.integer(1)
    }
}

extension ExpireConditions {
    fileprivate func allow(_ deadline: Timestamp, insteadOf old: Timestamp?) -> Bool {
        if contains(.hasNone), old != nil { return false }
        if contains(.hasOne), old == nil { return false }
        if contains(.isLater), deadline <= old ?? .distantFuture { return false }
        if contains(.isEarlier), let old, deadline >= old { return false }
        return true
    }
}
