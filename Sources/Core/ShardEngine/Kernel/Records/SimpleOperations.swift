import ShardModel

/// An operation that begins with u32 the number of a leaderboard, can't fail and has no outcome.
protocol SimpleOperation: LeaderboardOperation, ByteCoded {
    func apply(to leaderboard: Leaderboard)
    /// For what the shard keeps about the leaderboard.
    func didApply(to leaderboard: Leaderboard, in shard: Shard)
}

extension SimpleOperation {
    func didApply(to leaderboard: Leaderboard, in shard: Shard) {}
}

/// Operation 28, changes notes: run key, u8 1 and the value as a run; or 0, to remove all whose keys begin so.
struct NoteOperation: SimpleOperation {
    var tag: OperationTag { .note }

    let leaderboard: UInt32
    let key: [UInt8]
    let value: [UInt8]?

    func apply(to leaderboard: Leaderboard) {
        leaderboard.changeNotes { if value == nil { $0.removeAll(withPrefix: key) } else { $0[key] = value } }
        Components.didChangeNote(key, of: leaderboard)
    }

    func didApply(to leaderboard: Leaderboard, in shard: Shard) {
        Components.didLogNote(key, of: leaderboard, in: shard)
    }
}

extension NoteOperation {
    func write(to writer: inout ByteWriter) {
        writer.write(leaderboard)
        writer.writeRun(key)
        writer.writeOptional(value)
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        leaderboard = try reader.read()
        key = try reader.readArray()
        value = try reader.readOptionalArray()
        if let value { try Note.validate(value, forKey: key) }
    }
}
