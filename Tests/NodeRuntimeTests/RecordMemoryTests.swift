import Leaderboards
import ShardEngine
import ShardModel
import Testing

@testable import NodeRuntime

@Suite("Reused memory of records")
struct RecordMemoryTests {
    @Test("a record shows nothing of a buffer's earlier content", arguments: [0, 70, 72, 4000])
    func encoding(earlierCount: Int) {
        let record = LogRecord(
            kind: .data, shard: ShardID(3), epoch: 1, node: 2, incarnation: 3, number: 4, previousHash: .zero,
            payload: [1, 2, 3])
        let encoded = record.payload.withUnsafeBytes {
            record.encoded(withPayload: $0, reusing: Array(repeating: 0xFF, count: earlierCount))
        }
        #expect(encoded.bytes == record.encoded().bytes)
    }

    @Test("the number of builders is bounded")
    func builders() {
        var memory = RecordMemory()
        for _ in 0...RecordMemory.countMax { memory.keep(RecordBuilder(time: Timestamp(milliseconds: 0))) }
        var count = 0
        while memory.takeBuilder() != nil { count += 1 }
        let byteCount = memory.byteCount
        #expect(count == RecordMemory.countMax && byteCount == 0)
    }

    @Test("large buffers stay within the limit, and leave room for a small one")
    func bytes() {
        var memory = RecordMemory()
        for _ in 0..<20 { memory.keep(buffer: Array(repeating: 0, count: RecordMemory.byteCountMax / 8)) }
        memory.keep(buffer: [7])
        let (byteCount, last) = (memory.byteCount, memory.takeBuffer())
        #expect(byteCount <= RecordMemory.byteCountMax && last == [7])
    }
}
