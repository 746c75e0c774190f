/// Empty parts for runs that span several shards. They keep a little memory, and no client's commands.
struct SpareParts {
    private var parts: [ShardPart] = []

    static let countMax = 1024

    mutating func take() -> ShardPart? {
        if parts.count >= 3 {
            ShardPart.prefetch(ObjectIdentifier(parts[parts.count - 3]))
            parts[parts.count - 2].prefetch()
        }
        return parts.popLast()
    }

    mutating func put(_ part: consuming ShardPart) {
        guard parts.count < Self.countMax else { return }
        part.reset()
        part.batch = nil
        parts.append(part)
    }
}
