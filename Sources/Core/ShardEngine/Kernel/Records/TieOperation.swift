import ShardModel

/// Marks records of several shards that entered the log together, so that a restore includes all of them or none.
///
/// Operation 75 changes no state: u64 a random number that these records share.
struct TieOperation: Hashable, Sendable, ByteCoded {
    let number: UInt64

    init(number: UInt64) { self.number = number }
    init(from reader: inout ByteReader) throws(ByteReader.Problem) { number = try reader.read() }
    func write(to writer: inout ByteWriter) { writer.write(number) }
}
