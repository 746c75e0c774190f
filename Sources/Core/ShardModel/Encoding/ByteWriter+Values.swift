package import Leaderboards

// Values that stored layouts and messages between nodes have in common.

/// Greatest number of items or place.
private let countMax = 1 << 40

extension ByteWriter {
    package mutating func writeCount(_ count: Int) { writeVarint(UInt64(min(max(count, 0), countMax))) }

    package mutating func write(flag: Bool) { write(UInt8(flag ? 1 : 0)) }

    /// A flag for whether there is one, then the value.
    package mutating func writeOptional(_ text: String?) {
        write(flag: text != nil)
        if let text { writeRun(text) }
    }

    package mutating func writeOptional(_ bytes: [UInt8]?) {
        write(flag: bytes != nil)
        if let bytes { writeRun(bytes) }
    }
}

extension ByteReader {
    package mutating func readCount() throws(Problem) -> Int { try readCount(atMost: countMax) }

    package mutating func readFlag() throws(Problem) -> Bool {
        switch try read(UInt8.self) {
        case 0: false
        case 1: true
        default: throw .invalid("flag")
        }
    }

    package mutating func readOptionalString() throws(Problem) -> String? { try readFlag() ? try readString() : nil }
    package mutating func readArray() throws(Problem) -> [UInt8] { Array(try readRun()) }
    package mutating func readOptionalArray() throws(Problem) -> [UInt8]? { try readFlag() ? try readArray() : nil }
}

// A score: u8 columns, u8 whose bit i is set where column i is a decimal, then 8 bytes each.
extension Score: ByteCoded {
    package func write(to writer: inout ByteWriter) {
        var decimals: UInt8 = 0
        for index in 0..<count { if case .decimal = value(index) { decimals |= 1 << UInt8(index) } }
        writer.write(UInt8(count))
        writer.write(decimals)
        for index in 0..<count { writer.write(self[index]) }
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init()
        let count = Int(try reader.read(UInt8.self))
        let decimals: UInt8 = try reader.read()
        guard count <= Self.columnCountMax, decimals >> UInt8(count) == 0 else { throw .invalid("score") }
        for index in 0..<count {
            append(bits: try reader.read(), type: decimals & 1 << UInt8(index) == 0 ? .integer : .decimal)
        }
    }
}

extension ByteWriter {
    package mutating func writeOptional(_ time: Timestamp?) {
        write(flag: time != nil)
        if let time { write(time.milliseconds) }
    }

    /// 0 if there is none.
    package mutating func writeOptional(_ rank: Rank?) { writeCount(rank?.number ?? 0) }
}

extension ByteReader {
    package mutating func readOptionalTime() throws(Problem) -> Timestamp? {
        try readFlag() ? Timestamp(milliseconds: try read()) : nil
    }

    package mutating func readOptionalRank() throws(Problem) -> Rank? {
        let number = try readCount()
        return number == 0 ? nil : Rank(number)
    }
}

extension ByteWriter {
    /// One more than the number, or 0.
    package mutating func writeOptional(count: Int?) { writeCount(count.map { $0 + 1 } ?? 0) }

    /// How many there are, then each.
    package mutating func writeRuns(_ texts: [String]) {
        writeCount(texts.count)
        for text in texts { writeRun(text) }
    }
}

extension ByteReader {
    package mutating func readOptionalCount() throws(Problem) -> Int? {
        let number = try readCount()
        return number == 0 ? nil : number - 1
    }

    package mutating func readStrings() throws(Problem) -> [String] {
        var texts: [String] = []
        for _ in try readIndices() { texts.append(try readString()) }
        return texts
    }

    package mutating func readTime() throws(Problem) -> Timestamp { Timestamp(milliseconds: try read()) }
}

extension ByteWriter {
    package mutating func writeKey(_ key: LeaderboardKey) {
        writeRun(key.project)
        writeRun(key.id)
    }
}

extension ByteReader {
    package mutating func readKey() throws(Problem) -> LeaderboardKey {
        LeaderboardKey(project: try readString(), id: try readString())
    }

    /// The indices of a list whose length comes first.
    package mutating func readIndices() throws(Problem) -> Range<Int> { 0..<(try readCount(atMost: 1 << 30)) }
}

extension LeaderboardKey: ByteCoded {
    package func write(to writer: inout ByteWriter) { writer.writeKey(self) }
    package init(from reader: inout ByteReader) throws(ByteReader.Problem) { self = try reader.readKey() }
}

extension ContentHash: ByteCoded {}
