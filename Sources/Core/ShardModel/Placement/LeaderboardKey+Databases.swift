package import Leaderboards

// The Redis databases of a project (docs/decisions/0092). A key of database 0 is its own id. The id of any other key
// starts with a prefix: the noncharacter U+FDD0, "db", two decimal digits and a colon.
extension LeaderboardKey {
    package static let databaseCount = 16
    package static let databasePrefixByteCount = 8
    /// Sorts after the ids of databases 1 to 15.
    package static let idAfterDatabases = String(decoding: prefix(ofDatabase: databaseCount), as: UTF8.self)

    package var database: Int { Self.database(of: id.utf8) }

    /// - Parameter id: an id in UTF-8, or a Redis key with its prefix
    @inlinable
    package static func database(of id: some Collection<UInt8>) -> Int {
        guard id.first == 0xEF else { return 0 }
        var word: UInt64 = 0
        for byte in id.prefix(MemoryLayout<UInt64>.size) { word = word << 8 | UInt64(byte) }
        return database(withPrefix: word)
    }

    @usableFromInline
    static func database(withPrefix word: UInt64) -> Int {
        (1..<databaseCount).first { prefixWord(of: $0) == word } ?? 0
    }

    package static func prefix(ofDatabase database: Int) -> [UInt8] {
        database == 0 ? [] : withUnsafeBytes(of: prefixWord(of: database).bigEndian) { Array($0) }
    }

    private static func prefixWord(of database: Int) -> UInt64 {
        let (tens, ones) = UInt64(database).quotientAndRemainder(dividingBy: 10)
        return 0xEFB7_9064_6230_303A | tens << 16 | ones << 8
    }

    /// Each database has its own range of `scanPlace`, so a scan never visits the keys of another.
    package static func scanPlaces(ofDatabase database: Int) -> Range<UInt64> {
        if database == 0 { return 0..<1 << 53 }
        let start = UInt64(databaseCount + database) << 49
        return start..<start + 1 << 49
    }
}

/// The number of keys in each database of a project. Encoded as a varint for each.
package struct KeyCounts: ByteCoded, Hashable {
    package var byDatabase = [Int](repeating: 0, count: LeaderboardKey.databaseCount)

    package init(of keys: [LeaderboardKey] = []) {
        for key in keys { byDatabase[key.database] += 1 }
    }

    package init(summing shares: [KeyCounts]) {
        for share in shares {
            for database in byDatabase.indices { byDatabase[database] += share.byDatabase[database] }
        }
    }

    package var total: Int { byDatabase.reduce(0, +) }

    package func write(to writer: inout ByteWriter) {
        for count in byDatabase { writer.writeCount(count) }
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        for database in byDatabase.indices { byDatabase[database] = try reader.readCount() }
    }
}
