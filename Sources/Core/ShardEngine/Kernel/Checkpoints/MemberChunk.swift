import RankTrees
import ShardModel

// The names of up to 1024 members, by slot:
//
//   u8      layout version (1, or 2 if the last part is needed; 3 for a plain set with a name that is empty or has more
//           than 255 bytes: as 1, but each length has three bytes and is one more than the name's)
//   u8      dimensions
//   u32     number of the chunk: its first slot is 1024 times that
//   run     for each slot a byte with the length of its name and the name, or a zero byte for a slot without a member;
//           slots past the last one ever used are left out
//   u32     for each slot of the run and each dimension: the number of the member's value, 0 for none
//   in version 2: u16 for each slot of the run: the member's day (Members+Days)
enum MemberChunk {
    private static let plainVersion: UInt8 = 1
    static let layoutVersion: UInt8 = 2
    private static let wideVersion: UInt8 = 3

    static func encode(_ names: FrozenNames, of members: Members) -> [UInt8] {
        var writer = ByteWriter(capacity: names.bytes.count + 64 + members.dimensionCount * 4096)
        writer.write(names.isWide ? wideVersion : members.hasDays ? layoutVersion : plainVersion)
        writer.write(UInt8(members.dimensionCount))
        writer.write(UInt32(names.chunk))
        writer.writeRun(names.bytes)
        guard members.dimensionCount > 0 || members.hasDays else { return writer.bytes }
        let first = UInt32(names.chunk * MemberTable.chunkSlots)
        let slots = first..<(first + UInt32(names.slotCount))
        for member in slots {
            for dimension in 0..<members.dimensionCount {
                writer.write(members.value(of: member, dimension: dimension))
            }
        }
        if members.hasDays { for member in slots { writer.write(members.days[Int(member)]) } }
        return writer.bytes
    }

    /// One name of a stored chunk that isn't a plain set's.
    static func name(at index: Int, in bytes: UnsafeRawBufferPointer) throws(ByteReader.Problem) -> [UInt8] {
        var reader = ByteReader(bytes)
        guard try plainVersion...layoutVersion ~= reader.read(UInt8.self) else { throw .invalid("member chunk layout") }
        _ = try reader.read(UInt8.self)
        _ = try reader.read(UInt32.self)
        var names = try reader.readRun()[...]
        for _ in 0..<index { names = names.dropFirst(1 + Int(names.first ?? 0)) }
        guard let length = names.first.map(Int.init), length < names.count else { throw .invalid("member chunk") }
        return Array(names.dropFirst().prefix(length))
    }

    /// Adds a stored chunk to members that are being restored.
    static func restore(
        _ bytes: UnsafeRawBufferPointer, chunk: Int, to members: Members, hashes: inout RestoredHashes
    ) throws(ByteReader.Problem) {
        var reader = ByteReader(bytes)
        let version: UInt8 = try reader.read()
        guard plainVersion...wideVersion ~= version else { throw .invalid("member chunk layout") }
        guard try reader.read(UInt8.self) == members.dimensionCount, try reader.read(UInt32.self) == chunk else {
            throw .invalid("member chunk of another place")
        }
        let names = try reader.readRun()
        guard let slots = members.table.restore(chunk: chunk, names, isWide: version == wideVersion, hashes: &hashes)
        else {
            throw .invalid("member chunk")
        }
        let first = UInt32(chunk * MemberTable.chunkSlots)
        guard members.dimensionCount > 0 || version == layoutVersion else { return }
        for member in first..<(first + UInt32(slots)) {
            for dimension in 0..<members.dimensionCount {
                let value: UInt32 = try reader.read()
                guard value <= members.valueCount(dimension: dimension) else { throw .invalid("value \(value)") }
                members.restoreValue(value, of: member, dimension: dimension)
            }
        }
        guard version == layoutVersion else { return }
        for member in first..<(first + UInt32(slots)) { members.restoreDay(try reader.read(), of: member) }
    }
}
