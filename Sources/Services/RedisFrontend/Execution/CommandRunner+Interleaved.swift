internal import NIOCore
internal import RedisProtocol
internal import ShardEngine

// `ZADD`s that alternate between a few plain sets run set by set, so that their cache misses overlap. All of them enter
// the same record in one step, so no client can observe the changed order.
extension CommandRunner {
    /// Fewer gain nothing.
    static let interleavedCountMin = 16
    private static var interleavedCountMax: Int { UInt128.bitWidth }

    /// How many of the first commands are `ZADD`s to the first keys of their part.
    static func interleavedCount(in commands: UnsafeBufferPointer<PipelineCommand>) -> Int {
        commands.prefix(interleavedCountMax).prefix { $0.kind == .add && $0.key < KeyTable.distinctCountMax }.count
    }

    /// Runs all commands, and returns the length of each reply. Nil if they must run in order; then none has run.
    ///
    /// Precondition: `interleavedCount` covers the commands.
    mutating func addInterleaved(
        _ commands: UnsafeBufferPointer<PipelineCommand>, _ keys: KeyTable, in bytes: UnsafeRawBufferPointer,
        _ record: inout RecordBuilder
    ) -> Int? {
        withUnsafeTemporaryAllocation(of: SortedSet.Lookup.self, capacity: commands.count) { entries in
            for index in commands.indices { entries[index] = commands[index].entry }
            var sets = KeyTable.Distinct<SortedSet?>(repeating: nil)
            for command in commands where sets[Int(command.key)] == nil {
                guard let set = shard.sortedSet(keys[command.key].key, at: now),
                    shard.admits(run: UnsafeBufferPointer(entries), of: set, record)
                else { return nil }
                sets[Int(command.key)] = set
            }
            var added: UInt128 = 0
            for key in sets.indices {
                guard let set = sets[key] else { continue }
                added |= add(commands, of: key, to: set, in: bytes, using: entries, &record)
            }
            var length = 0
            for start in stride(from: 0, to: commands.count, by: UInt32.bitWidth) {
                length = reply.integers(
                    bits: UInt32(truncatingIfNeeded: added >> start),
                    count: min(UInt32.bitWidth, commands.count - start))
            }
            return length
        }
    }

    /// Runs the commands of one key. Returns a bit for each command whose member was new.
    private func add(
        _ commands: UnsafeBufferPointer<PipelineCommand>, of key: Int, to set: SortedSet,
        in bytes: UnsafeRawBufferPointer, using entries: UnsafeMutableBufferPointer<SortedSet.Lookup>,
        _ record: inout RecordBuilder
    ) -> UInt128 {
        var (added, next) = (UInt128(0), 0)
        while next < commands.count {
            let first = next
            var count = 0
            while next < commands.count, count < Shard.entryRunCountMax {
                entries[count] = commands[next].entry
                count += commands[next].key == key ? 1 : 0
                next += 1
            }
            if count == 0 { break }
            var bits = shard.set(
                admittedRun: UnsafeBufferPointer(rebasing: entries[..<count]), in: bytes, of: set, into: &record)
            for index in first..<next where bits != 0 && commands[index].key == key {
                added |= UInt128(bits & 1) << index
                bits >>= 1
            }
        }
        return added
    }
}

extension PipelineCommand {
    /// For a `ZADD`.
    var entry: SortedSet.Lookup { SortedSet.Lookup(member: member.range, newScore: score) }
}
