import Leaderboards
import ShardModel

extension Commitments: ByteCoded {
    func write(to writer: inout ByteWriter) {
        writer.write(incarnation)
        writer.writeOptional(deletedAt)
        writer.write(clockOffsetMilliseconds)
        banned.write(to: &writer)
        strikes.write(to: &writer)
        seasons.write(to: &writer)
        dropped.write(to: &writer)
        writer.write(flag: bannedNames != nil)
        if let bannedNames { writer.writeNames(bannedNames) }
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        incarnation = try reader.read()
        deletedAt = try reader.readOptionalTime()
        clockOffsetMilliseconds = try reader.read()
        banned = try reader.readValue()
        strikes = try reader.readValue()
        seasons = try reader.readValue()
        dropped = try reader.readValue()
        if try reader.readFlag() { bannedNames = try reader.readNames() }
    }
}

extension Commitments.Strike: ByteCoded {
    func write(to writer: inout ByteWriter) {
        id.write(to: &writer)
        player.write(to: &writer)
        writer.write(receivedAt.milliseconds)
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init(id: try reader.readValue(), player: try reader.readValue(), receivedAt: try reader.readTime())
    }
}

extension Commitments.PaidSeason: ByteCoded {
    func write(to writer: inout ByteWriter) {
        name.write(to: &writer)
        writer.write(end.milliseconds)
        content.write(to: &writer)
        writer.write(rewardsChecksum)
        writer.write(claimsChecksum)
        writer.writeOptional(value: result)
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        name = try reader.readValue()
        end = try reader.readTime()
        content = try ContentHash(from: &reader)
        rewardsChecksum = try reader.read()
        claimsChecksum = try reader.read()
        result = try reader.readOptionalValue()
    }
}

extension Commitments.DroppedSeasons: ByteCoded {
    func write(to writer: inout ByteWriter) {
        writer.writeRun(window)
        writer.write(end.milliseconds)
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init(window: try reader.readString(), end: try reader.readTime())
    }
}

extension ByteWriter {
    mutating func writeNames(_ names: [[UInt8]]) {
        writeCount(names.count)
        for name in names { writeRun(name) }
    }
}

extension ByteReader {
    mutating func readNames() throws(Problem) -> [[UInt8]] {
        var names: [[UInt8]] = []
        for _ in try readIndices() { names.append(try readArray()) }
        return names
    }
}
