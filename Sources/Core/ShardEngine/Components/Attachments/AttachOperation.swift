import ShardModel

/// Operation 69, which follows a submission and gives its attachment to the entries that it has set:
///
///     u32     leaderboard number
///     run     user
///     u64     the upload whose staged parts the attachment begins with, if there are any
///     run     the rest of the attachment
///     varint  targets, then for each: u32 number of the leaderboard or a part, varint rankings, then each
struct AttachOperation {
    struct Target {
        let leaderboard: UInt32
        let rankings: [SeasonName]
    }

    let leaderboard: UInt32
    let user: [UInt8]
    let upload: UInt64
    let rest: [UInt8]
    let targets: [Target]
}

extension AttachOperation: ByteCoded {
    func write(to writer: inout ByteWriter) {
        writer.write(leaderboard)
        writer.writeRun(user)
        writer.write(upload)
        writer.writeRun(rest)
        targets.write(to: &writer)
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        leaderboard = try reader.read()
        user = try reader.readArray()
        upload = try reader.read()
        rest = try reader.readArray()
        targets = try reader.readValue()
    }
}

extension AttachOperation.Target: ByteCoded {
    func write(to writer: inout ByteWriter) {
        writer.write(leaderboard)
        rankings.write(to: &writer)
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        leaderboard = try reader.read()
        rankings = try reader.readValue()
    }
}
