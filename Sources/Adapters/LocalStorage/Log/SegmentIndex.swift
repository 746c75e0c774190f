import Leaderboards

/// The segments with their positions, and the durable end of the log.
struct SegmentIndex {
    struct Segment {
        let header: SegmentHeader
        /// Positions of groups, ascending, about one every 64 KiB, so that readers needn't start at the beginning of
        /// the segment.
        var landmarks: [UInt64] = []
        var digest = LogDigest()

        var file: String { SegmentHeader.fileName(header.number) }
    }

    static let landmarkDistance: UInt64 = 64 << 10

    /// Ascending. The last one is being appended to.
    private(set) var segments: [Segment] = []
    /// Everything below is durable and can be read.
    private(set) var durableEnd: UInt64 = 0

    /// The oldest position that can be read.
    var firstPosition: UInt64 { segments.first?.header.firstPosition ?? 0 }
    var digest: LogDigest { LogDigest(segments.map(\.digest)) }

    /// Adds a new segment, or one that existed when the log was opened.
    mutating func begin(_ segment: Segment, end: UInt64) {
        segments.append(segment)
        durableEnd = end
    }

    /// Adds a durable group.
    mutating func extend(from position: UInt64, to end: UInt64, checksum: UInt32) {
        let last = segments.count - 1
        segments[last].digest.add(groupAt: position, checksum: checksum)
        if position >= (segments[last].landmarks.last ?? segments[last].header.firstPosition) + Self.landmarkDistance {
            segments[last].landmarks.append(position)
        }
        durableEnd = end
    }

    /// Removes the segments that lie completely below `position`, but never the last one.
    mutating func removeSegments(below position: UInt64) -> [Segment] {
        let count = segments.dropFirst().prefix { $0.header.firstPosition <= position }.count
        defer { segments.removeFirst(count) }
        return Array(segments[..<count])
    }

    /// Where to start reading for `position`: a segment, and a group at or below it. Nil below the first segment.
    func start(for position: UInt64) -> (segment: Segment, group: UInt64)? {
        let end = segments.partitioningIndex { $0.header.firstPosition > position }
        guard let segment = segments[..<end].last else { return nil }
        let passed = segment.landmarks.prefix(segment.landmarks.partitioningIndex { $0 > position })
        return (segment, passed.last ?? segment.header.firstPosition)
    }

    func segment(after number: UInt64) -> Segment? { segments.first { $0.header.number > number } }
    func contains(segment number: UInt64) -> Bool { segments.contains { $0.header.number == number } }
}
