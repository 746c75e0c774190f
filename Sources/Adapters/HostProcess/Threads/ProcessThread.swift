internal import CThreads
internal import Glibc

/// A thread of this process, as the kernel saw it a moment ago.
struct ProcessThread {
    let id: Int32
    /// The letter that `ps` shows.
    var state: Unicode.Scalar = "?"
    /// It may belong to Swift's cooperative pool.
    var isWorker = false
    var processorTime = Duration.zero
    var name = ""

    private static let countMax: Int32 = 4096
    private static let frameCountMax: Int32 = 64

    static var currentID: Int32 { laurel_thread_id() }

    static var all: [ProcessThread] {
        [laurel_thread](unsafeUninitializedCapacity: Int(countMax)) { threads, count in
            count = Int(laurel_threads(threads.baseAddress, countMax))
        }.map {
            ProcessThread(
                id: $0.id, state: Unicode.Scalar($0.state), isWorker: $0.is_worker,
                processorTime: .milliseconds($0.processor_milliseconds),
                name: withUnsafeBytes(of: $0.name) { String(decoding: $0.prefix { $0 != 0 }, as: UTF8.self) })
        }
    }

    var isRunnable: Bool { state == "R" }

    /// The address of the task that it runs, if any. A thread that doesn't respond is still at the `last` one.
    func task(last: UInt?) -> UInt? {
        var task: UInt = 0
        guard laurel_thread_sample(id, 50, &task, nil, 0) == 0 else { return last }
        return task == 0 ? nil : task
    }

    /// A line for each frame, innermost first, and lines about the requests in flight. Nil if the thread doesn't respond.
    func sample() -> (stack: [String], requests: [String])? {
        var task: UInt = 0
        var frames = [UInt](repeating: 0, count: Int(Self.frameCountMax))
        let count = laurel_thread_sample(id, 2000, &task, &frames, Self.frameCountMax)
        guard count > 0 else { return nil }
        var lines = [UnsafeMutablePointer<CChar>?](repeating: nil, count: Int(count))
        laurel_describe_frames(frames, count, &lines)
        defer { for line in lines { free(line) } }
        let requests = String(cString: laurel_sampled_requests()).split(separator: "\n").map { String($0) }
        return (lines.map { line in line.map { String(cString: $0) } ?? "?" }, requests)
    }
}
