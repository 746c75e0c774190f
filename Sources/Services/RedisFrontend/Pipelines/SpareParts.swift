/// Empty parts for runs that span several shards. They keep a little memory, and no client's commands.
struct SpareParts {
    private var parts: [ShardBatch] = []

    static let countMax = 1024

    mutating func take() -> ShardBatch? {
        if parts.count >= 3 {
            ShardBatch.prefetch(ObjectIdentifier(parts[parts.count - 3]))
            parts[parts.count - 2].prefetch()
        }
        return parts.popLast()
    }

    mutating func put(_ part: consuming ShardBatch) {
        guard parts.count < Self.countMax else { return }
        part.reset()
        part.batch = nil
        parts.append(part)
    }
}
