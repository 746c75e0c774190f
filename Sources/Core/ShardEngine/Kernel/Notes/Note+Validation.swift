import ShardModel

// An undecodable note must not pass for a missing one: a reward could be claimed twice. So notes are validated where
// they enter a shard, from the log or from a checkpoint, and the record or the leaderboard is refused as damaged.
extension Note {
    /// By letter.
    private static let types: [(any ByteCoded.Type)?] = {
        var types = [(any ByteCoded.Type)?](repeating: nil, count: 256)
        for case .notes(let own) in Components.all.flatMap({ $0.storage }) {
            for (letter, type) in own { types[Int(letter.value)] = type }
        }
        return types
    }()

    /// Throws unless the value has the type that its component declares for the key.
    static func validate(_ value: [UInt8], forKey key: [UInt8]) throws(ByteReader.Problem) {
        let letter = try key.withBytes { key throws(ByteReader.Problem) in try kind(of: key) }
        // A note with an unknown letter was written by a newer version, and is never read by this one.
        _ = try types[Int(letter.value)]?.decode(value)
    }

    /// Precondition: the bytes were validated, or encoded by this process.
    static func value<Value: ByteCoded>(validated bytes: [UInt8]) -> Value {
        do { return try Value.decode(bytes) } catch { preconditionFailure("undecodable \(Value.self): \(error)") }
    }

    /// The letter of a key, after the prefix of a season.
    private static func kind(of key: UnsafeRawBufferPointer) throws(ByteReader.Problem) -> Unicode.Scalar {
        var reader = ByteReader(key)
        let first = Unicode.Scalar(try reader.read(UInt8.self))
        guard first == "s" else { return first }
        for _ in 0..<2 { _ = try reader.readRun() }
        return Unicode.Scalar(try reader.read(UInt8.self))
    }
}

extension NotePage {
    /// Why a stored page can't be read. Nil if it can.
    static func problem(in bytes: Bytes, holdsValues: Bool) -> ByteReader.Problem? {
        var reader = ByteReader(bytes)
        do throws(ByteReader.Problem) {
            while !reader.isAtEnd {
                let (key, value) = try (reader.readRun(), reader.readRun())
                if holdsValues {
                    try Components.validate(value: value, forKey: key)
                } else {
                    try Note.validate(Array(value), forKey: Array(key))
                }
            }
            return nil
        } catch {
            return error
        }
    }
}
