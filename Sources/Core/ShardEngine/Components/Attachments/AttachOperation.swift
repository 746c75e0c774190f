import ShardModel

/// Operation 69, which follows a submission and gives its attachment to the entries that it has set. The attachment is
/// the staged parts of `upload`, if there are any, and then `rest`. A target is the leaderboard or a level.
/// With an origin, an empty list of targets and the origin come before them.
struct AttachOperation: LeaderboardOperation {
    var tag: OperationTag { .attach }
    struct Target: FieldCoded {
        let leaderboard: UInt32
        let rankings: [SeasonName]

        static let layout = Layout(Self.init, .fixed(\.leaderboard), .value(\.rankings))
    }

    let leaderboard: UInt32
    let user: [UInt8]
    let upload: UInt64
    let rest: [UInt8]
    let targets: [Target]
    var origin: RunOrigin?
}

extension AttachOperation: ByteCoded {
    func write(to writer: inout ByteWriter) {
        writer.write(leaderboard)
        writer.writeRun(user)
        writer.write(upload)
        writer.writeRun(rest)
        if let origin {
            writer.writeCount(0)
            origin.write(to: &writer)
        }
        targets.write(to: &writer)
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        leaderboard = try reader.read()
        user = try reader.readArray()
        upload = try reader.read()
        rest = try reader.readArray()
        let first: [Target] = try reader.readValue()
        origin = first.isEmpty ? try RunOrigin(from: &reader) : nil
        targets = first.isEmpty ? try reader.readValue() : first
    }
}
