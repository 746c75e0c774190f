import ShardModel

// Operation 8, progress of an upload:
//
//   run     the upload's name, with its project
//   u64     the last line processed by this shard
//
// If the name ends with a line feed and a number n, bit i of the u64 instead says that line 64 n + i was refused.
// For a project's `UploadTable.overflow`, 1 renews that entry, and 0 removes all of the project's.
struct UploadOperation: LoggedOperation, Hashable {
    var tag: OperationTag { .advanceUpload }
    var upload: String
    var line: UInt64

    func write(to writer: inout ByteWriter) {
        writer.writeRun(upload)
        writer.write(line)
    }
}

extension UploadOperation {
    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        upload = try reader.readString()
        line = try reader.read()
    }
}
