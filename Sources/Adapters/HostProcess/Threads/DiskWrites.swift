internal import Synchronization

/// The bytes that the process has written to disk, as the kernel counts them, by the kind of thread that wrote them.
///
/// Unlike counters in the code, this includes the libraries' journals and pages that are written again.
package final class DiskWrites: Sendable {
    /// By the start of a thread's name. The workers of io_uring write the log's large groups.
    private static let causes: [(name: String, threads: [String])] = [
        ("log", ["log-", "iou-wrk"]), ("checkpoint", ["rocksdb:high"]), ("compaction", ["rocksdb:"]),
        ("history", ["history"]),
    ]

    private let counts = Mutex((byThread: [Int32: Int](), byCause: causes.map { _ in 0 }, other: 0))

    package init() {}

    /// Totals that never fall. What a thread wrote between the last call and its end counts as `other`. Empty if the
    /// kernel doesn't count.
    package func read() -> [(cause: String, byteCount: Int)] {
        counts.withLock { counts in
            guard let total = Self.byteCount(in: "/proc/self") else { return [] }
            let threads = ProcessThread.all
            for thread in threads {
                guard let cause = Self.causes.firstIndex(where: { $0.threads.contains { thread.name.hasPrefix($0) } }),
                    let count = Self.byteCount(in: "/proc/self/task/\(thread.id)")
                else { continue }
                counts.byCause[cause] += max(0, count - (counts.byThread.updateValue(count, forKey: thread.id) ?? 0))
            }
            if !threads.isEmpty {
                counts.byThread = counts.byThread.filter { id, _ in threads.contains { $0.id == id } }
            }
            counts.other = max(counts.other, total - counts.byCause.reduce(0, +))
            return zip(Self.causes, counts.byCause).map { ($0.name, $1) } + [("other", counts.other)]
        }
    }

    private static func byteCount(in folder: String) -> Int? {
        // A thread may have ended since it was listed.
        guard let text = try? TextFile.read(folder + "/io") else { return nil }
        return text.split(whereSeparator: \.isWhitespace).drop { $0 != "write_bytes:" }.dropFirst().first.flatMap {
            Int($0)
        }
    }
}
