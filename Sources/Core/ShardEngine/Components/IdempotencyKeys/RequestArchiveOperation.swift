import ShardModel

/// Operation 59: a change of the `RequestArchive`. A byte for its kind, then
///
///   1   varint bytes
///   2   run project
///   3   nothing
///   4   run project
///   5   run project, varint bytes
enum RequestArchiveOperation: LoggedOperation {
    var tag: OperationTag { .requestArchive }
    /// Sets each project's limit. From the first one on, new request keys go to the archive.
    case limit(byteCount: Int)
    /// Drops the keys of a deleted project.
    case purge(project: String)
    /// Only advances the time of an idle shard, so that its keys expire.
    case expire
    /// Drops a deleted project's keys from the `RequestTable`.
    case purgeRecent(project: String)
    /// Evicts a project's oldest keys, down to what its plan allows.
    case evict(project: String, byteCount: Int)

    func write(to writer: inout ByteWriter) {
        switch self {
        case .limit(let byteCount):
            writer.write(UInt8(1))
            writer.writeVarint(UInt64(byteCount))
        case .purge(let project): writer.write(case: 2, .text(project))
        case .expire: writer.write(case: 3)
        case .purgeRecent(let project): writer.write(case: 4, .text(project))
        case .evict(let project, let byteCount):
            writer.write(case: 5, .text(project))
            writer.writeVarint(UInt64(byteCount))
        }
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        switch try reader.read(UInt8.self) {
        case 1: self = .limit(byteCount: try reader.readCount(atMost: .max))
        case 2: self = .purge(project: try reader.readString())
        case 3: self = .expire
        case 4: self = .purgeRecent(project: try reader.readString())
        case 5: self = .evict(project: try reader.readString(), byteCount: try reader.readCount(atMost: .max))
        default: throw .invalid("kind of change to request keys")
        }
    }
}
