internal import ControlPlane
internal import Synchronization

/// Counts the admitted requests of a project that the log doesn't have yet.
///
/// A request, or a whole batch of commands, takes two relaxed additions. A negative count is a refund, which may have
/// to wait for later requests.
final class ServedCounter: Sendable {
    private let requests = Atomic<Int>(0)
    private let reads = Atomic<Int>(0)
    private let project: ProjectID
    private let list: ServedProjects

    init(of project: ProjectID, in list: ServedProjects) { (self.project, self.list) = (project, list) }

    /// Another counter of the same project.
    func makeSibling() -> ServedCounter { ServedCounter(of: project, in: list) }

    func count(requests: Int) { add(requests, to: self.requests) }
    func count(reads: Int) { add(reads, to: self.reads) }

    private func add(_ count: Int, to counter: borrowing Atomic<Int>) {
        let (old, new) = counter.add(count, ordering: .relaxed)
        if old <= 0, new > 0 { list.insert(project) }
    }

    /// Returns the counts and resets them.
    func take() -> (requests: UInt64, reads: UInt64) {
        let (requests, reads) = (requests.min(0, ordering: .relaxed), reads.min(0, ordering: .relaxed))
        return (UInt64(clamping: requests.oldValue), UInt64(clamping: reads.oldValue))
    }

    func putBack(requests: UInt64, reads: UInt64) {
        add(Int(requests), to: self.requests)
        add(Int(reads), to: self.reads)
    }
}

/// The projects with a counter above zero, so that a report doesn't visit the others.
final class ServedProjects: Sendable {
    private let ids = Mutex<Set<ProjectID>>([])

    fileprivate func insert(_ id: ProjectID) { ids.withLock { _ = $0.insert(id) } }

    /// The caller must then take all counters of these projects.
    func take() -> Set<ProjectID> { ids.withLock { exchange(&$0, with: []) } }
}
