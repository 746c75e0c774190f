/// The memory available to this process: the limit of its control groups, or the machine's memory.
///
/// Linux kills a process whose group exceeds its limit, even if the machine has free memory. A container is such a
/// group, and the limits of its parents apply, too, so the smallest one counts. Sources: the kernel's
/// `admin-guide/cgroup-v1/memory.rst` and `admin-guide/cgroup-v2.rst`; proc(5) and cgroups(7).
package struct MemoryLimit: Hashable, Sendable {
    package enum Source: Sendable {
        case controlGroup
        case machine
    }

    package var byteCount: Int
    package var source: Source

    /// Nil if the system doesn't report it.
    ///
    /// - Parameter read: returns the text of a file, or nil if it doesn't exist
    package static func find(_ read: (_ path: String) -> String?) -> MemoryLimit? {
        // `MemTotal:       16314280 kB`
        let machine = number(after: "MemTotal:", in: read("/proc/meminfo") ?? "").map { $0 * 1024 }
        var limits: [Int] = []
        for directory in ControlGroups(read).directories {
            // Above `high`, the kernel slows a process down until it is unusable.
            for file in ["memory.max", "memory.high", "memory.limit_in_bytes"] {
                if let limit = read(directory + "/" + file).flatMap(limit) { limits.append(limit) }
            }
            if let limit = read(directory + "/memory.stat").flatMap(hierarchicalLimit) { limits.append(limit) }
        }
        // Without a limit, version 1 reports about 2^63.
        if let group = limits.min(), group < machine ?? 1 << 62 {
            return MemoryLimit(byteCount: group, source: .controlGroup)
        }
        return machine.map { MemoryLimit(byteCount: $0, source: .machine) }
    }

    /// The default budget for leaderboards: half of the memory, divided equally if there are several stores.
    ///
    /// The other half is for checkpoints, RocksDB and requests, and for leaderboards that exceed the budget until the
    /// next checkpoint.
    package static func budget(of limit: MemoryLimit?, parts: Int = 1, in range: ClosedRange<Int>) -> Int {
        guard let limit else { return range.upperBound }
        return min(max(limit.byteCount / 2 / parts, range.lowerBound), range.upperBound)
    }

    /// Nil for `max`.
    private static func limit(_ text: String) -> Int? {
        text.split(whereSeparator: \.isWhitespace).first.flatMap { Int($0) }
    }

    /// In version 1, the limit including parent groups, which a container can't see: `hierarchical_memory_limit
    /// 2147483648`.
    private static func hierarchicalLimit(_ text: String) -> Int? {
        number(after: "hierarchical_memory_limit", in: text)
    }

    private static func number(after name: String, in text: String) -> Int? {
        for line in text.split(whereSeparator: \.isNewline) where line.hasPrefix(name) {
            let fields = line.split(whereSeparator: \.isWhitespace)
            return fields.count > 1 ? Int(fields[1]) : nil
        }
        return nil
    }
}
