package import ShardModel

extension EventDecoder {
    /// Whether a record only changes plain sets and values, so that decoding it would find nothing for the history. Many times
    /// cheaper than decoding, and most records from the Redis protocol are like this.
    package static func isSilent(_ record: borrowing LogRecord) -> Bool {
        record.kind != .data || record.payload.withUnsafeBytes { (try? isSilent(payload: $0)) ?? false }
    }

    private static func isSilent(payload: UnsafeRawBufferPointer) throws(ByteReader.Problem) -> Bool {
        guard let version = payload.first, version <= PayloadHeader.version else { return false }
        var reader = ByteReader(payload)
        _ = try PayloadHeader(from: &reader)
        while !reader.isAtEnd {
            switch try reader.read(UInt8.self) {
            case OperationTag.setEntry.rawValue:
                _ = try SetEntryOperation(from: &reader)
                _ = try reader.readVarint()
            case OperationTag.setEntries.rawValue: try SetEntriesOperation.skip(in: &reader)
            case OperationTag.changeValue.rawValue: try ValueOperation.skip(in: &reader)
            case OperationTag.tie.rawValue: _ = try TieOperation(from: &reader)
            default: return false
            }
        }
        return true
    }
}
