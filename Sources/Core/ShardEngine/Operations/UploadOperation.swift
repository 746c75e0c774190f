import ShardModel

// Operation 8, progress of an upload:
//
//   run     the upload's name, with its project
//   u64     the last line processed by this shard
//
struct UploadOperation: Hashable {
    var upload: String
    var line: UInt64

    init(upload: String, line: UInt64) {
        self.upload = upload
        self.line = line
    }

    func write(to writer: inout ByteWriter) {
        writer.writeRun(upload)
        writer.write(line)
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        upload = try reader.readString()
        line = try reader.read()
    }
}
