import ShardModel

/// Identifies a player or a score without storing the ID: the first 8 bytes of its SHA-256.
struct IDHash: Hashable, ByteCoded {
    let value: UInt64

    init(of id: UnsafeRawBufferPointer) { value = ChainHash.digest(of: id).low }
    init(of id: [UInt8]) { value = id.withUnsafeBytes { ChainHash.digest(of: $0).low } }
    init(from reader: inout ByteReader) throws(ByteReader.Problem) { value = try reader.read() }
    func write(to writer: inout ByteWriter) { writer.write(value) }
}
