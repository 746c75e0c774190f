internal import ShardEngine

/// Memory of finished records, which the shards of one event loop use again.
///
/// Invariant: it has at most `countMax` buffers of each kind, and `byteCountMax` bytes in all.
struct RecordMemory: ~Copyable {
    static let countMax = 256
    static let byteCountMax = 1 << 20

    private var builders = InlineArray<256, RecordBuilder?> { _ in nil }
    private var builderCount = 0
    private var buffers: [[UInt8]] = []
    private(set) var byteCount = 0

    mutating func takeBuilder() -> RecordBuilder? {
        guard builderCount > 0, let builder = builders[builderCount - 1].take() else { return nil }
        builderCount -= 1
        byteCount -= builder.capacity
        return builder
    }

    mutating func keep(_ builder: consuming RecordBuilder) {
        guard builderCount < Self.countMax, admit(builder.capacity) else { return }
        builders[builderCount] = consume builder
        builderCount += 1
    }

    /// A buffer for an encoded record, with any content.
    mutating func takeBuffer() -> [UInt8] {
        guard let buffer = buffers.popLast() else { return [] }
        byteCount -= buffer.capacity
        return buffer
    }

    mutating func keep(buffer: [UInt8]) {
        if buffers.count < Self.countMax, admit(buffer.capacity) { buffers.append(buffer) }
    }

    private mutating func admit(_ capacity: Int) -> Bool {
        // One large buffer mustn't keep out all the small ones.
        guard capacity <= (Self.byteCountMax - byteCount) / 2 else { return false }
        byteCount += capacity
        return true
    }
}
