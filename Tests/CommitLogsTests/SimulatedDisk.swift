import Dispatch
import Glibc
@testable import LocalStorage
import Synchronization
import TestSupport

/// A file system in memory that can fail or lose its power at any call. A power cut drops unsynced data.
///
/// Files have their cached and their durable content, and the 512-byte sectors that were written but not synced. After
/// a failed sync these sectors stay in the cache but are no longer dirty, as in Linux. Names are durable once their
/// directory was synced.
final class SimulatedDisk: LogFileSystem {
    static let sectorByteCount = 512

    struct Inode {
        var cached: [UInt8] = []
        var durable: [UInt8] = []
        var dirtySectors: Set<Int> = []

        mutating func writeBack() {
            durable += [UInt8](repeating: 0, count: max(0, cached.count - durable.count))
            for sector in dirtySectors {
                let start = sector * SimulatedDisk.sectorByteCount
                let end = min(start + SimulatedDisk.sectorByteCount, cached.count)
                durable.replaceSubrange(start..<end, with: cached[start..<end])
            }
            dirtySectors = []
        }
    }

    /// The fault to inject at the chosen call.
    enum Fault {
        case none
        /// The call fails without an effect. A failed sync drops its dirty sectors.
        case error(call: Int, code: Int32)
        /// The call and all later ones fail.
        case powerCut(call: Int)
    }

    /// Which unsynced data survives a power cut.
    enum Survival: CaseIterable {
        case nothing, everything, someSectors
    }

    struct State {
        var inodes: [Int: Inode] = [:]
        var names: [String: Int] = [:]
        var durableNames: [String: Int] = [:]
        /// Changes of names since the last sync of the directory, oldest first; nil for a removal.
        var pendingNames: [(name: String, inode: Int?)] = []
        var nextInode = 1
        var calls = 0
        var fault = Fault.none
        var isFull = false
        /// The free bytes of a disk that needs new space even for overwriting; nil if it doesn't.
        var room: Int?
        var writeByteCountMax = Int.max
        var locked: Set<String> = []
        var hasRing = true
        var isPaused = false
    }

    let state: Mutex<State>
    private let pause = DispatchSemaphore(value: 0)
    private let paused = DispatchSemaphore(value: 0)

    init(_ state: State = State()) { self.state = Mutex(state) }

    /// A copy of the disk on which everything is durable.
    convenience init(files: [String: [UInt8]]) {
        var state = State()
        for (path, bytes) in files {
            state.inodes[state.nextInode] = Inode(cached: bytes, durable: bytes)
            state.names[path] = state.nextInode
            state.nextInode += 1
        }
        state.durableNames = state.names
        self.init(state)
    }

    var calls: Int { state.withLock { $0.calls } }
    var files: [String: [UInt8]] { state.withLock { state in state.names.mapValues { state.inodes[$0]!.cached } } }
    func set(_ change: (inout State) -> Void) { state.withLock { change(&$0) } }

    /// The disk after a restart of the process: it has all data, but no locks.
    func afterKill() -> SimulatedDisk {
        var next = state.withLock { $0 }
        next.locked = []
        next.fault = .none
        return SimulatedDisk(next)
    }

    /// The disk after a restart of the machine.
    func afterPowerCut(_ survival: Survival, seed: UInt64 = 1) -> SimulatedDisk {
        var random = SplitMix64(seed: seed)
        return afterPowerCut { _, _ in
            switch survival {
            case .nothing: false
            case .everything: true
            case .someSectors: Bool.random(using: &random)
            }
        }
    }

    /// `keeps` decides about each unsynced sector, by path and number.
    func afterPowerCut(_ keeps: (String, Int) -> Bool) -> SimulatedDisk {
        let old = state.withLock { $0 }
        var names = old.durableNames
        // The journal keeps changes of names in order, up to some point.
        for change in old.pendingNames {
            guard keeps(change.name, -1) else { break }
            names[change.name] = change.inode
        }
        var files: [String: [UInt8]] = [:]
        for (name, number) in names.sorted(by: { $0.key < $1.key }) {
            let inode = old.inodes[number]!
            var bytes = inode.durable
            for sector in inode.dirtySectors.sorted() where keeps(name, sector) {
                let start = sector * Self.sectorByteCount
                let end = min(start + Self.sectorByteCount, inode.cached.count)
                guard start < end else { continue }
                if bytes.count < end { bytes += [UInt8](repeating: 0, count: end - bytes.count) }
                bytes.replaceSubrange(start..<end, with: inode.cached[start..<end])
            }
            files[name] = bytes
        }
        return SimulatedDisk(files: files)
    }

    /// Writes back unsynced data, as the kernel does from time to time.
    func writeBack() {
        set { state in
            for number in state.inodes.keys { state.inodes[number]!.writeBack() }
        }
    }

    // MARK: Pausing

    /// Blocks the next write.
    func pauseWrites() { set { $0.isPaused = true } }
    /// Returns once a write is blocked.
    func waitUntilPaused() { paused.wait() }
    func resumeWrites() {
        set { $0.isPaused = false }
        pause.signal()
    }

    func waitIfPaused() {
        guard state.withLock({ $0.isPaused }) else { return }
        paused.signal()
        pause.wait()
    }

    // MARK: LogFileSystem

    func createDirectory(_ path: String) throws(SystemError) {}

    func contents(of directory: String) throws(SystemError) -> [String] {
        state.withLock { $0.names.keys.map { String($0.dropFirst(directory.count + 1)) } }
    }

    func open(_ path: String, _ mode: LogFileMode) throws(SystemError) -> any LogFile {
        if mode == .create { try call("open", path) }
        let number: Int? = state.withLock { state in
            if mode == .create {
                state.names[path] = state.nextInode
                state.inodes[state.nextInode] = Inode()
                state.pendingNames.append((path, state.nextInode))
                state.nextInode += 1
            }
            return state.names[path]
        }
        guard let number else { throw SystemError("open", path, code: ENOENT) }
        return SimulatedFile(disk: self, inode: number, path: path)
    }

    func rename(_ path: String, to newPath: String) throws(SystemError) {
        try call("rename", path)
        let isFound = state.withLock { state in
            guard let number = state.names.removeValue(forKey: path) else { return false }
            state.names[newPath] = number
            state.pendingNames.append((newPath, number))
            state.pendingNames.append((path, nil))
            return true
        }
        if !isFound { throw SystemError("rename", path, code: ENOENT) }
    }

    func remove(_ path: String) throws(SystemError) {
        try call("unlink", path)
        state.withLock { state in
            state.names[path] = nil
            state.pendingNames.append((path, nil))
        }
    }

    func syncDirectory(_ path: String) throws(SystemError) {
        try call("fsync", path)
        state.withLock { state in
            state.durableNames = state.names
            state.pendingNames = []
        }
    }

    func lock(_ path: String) throws(LogLockError) -> any LogLock {
        let isTaken = state.withLock { $0.locked.insert(path).inserted }
        guard isTaken else { throw .held(by: 4711) }
        return SimulatedLock(disk: self, path: path)
    }

    func makeRing() throws(SystemError) -> any SubmissionRing {
        guard state.withLock({ $0.hasRing }) else { throw SystemError("io_uring_setup", "", code: EPERM) }
        return SimulatedRing()
    }

    /// Counts a call, and throws if it is the one to fail.
    func call(_ name: String, _ path: String) throws(SystemError) {
        let code: Int32? = state.withLock { state in
            defer { state.calls += 1 }
            switch state.fault {
            case .none: return nil
            case .error(let call, let code): return call == state.calls ? code : nil
            case .powerCut(let call): return call <= state.calls ? EIO : nil
            }
        }
        if let code { throw SystemError(name, path, code: code) }
    }
}

private final class SimulatedLock: LogLock {
    let disk: SimulatedDisk
    let path: String

    init(disk: SimulatedDisk, path: String) {
        self.disk = disk
        self.path = path
    }

    func release() { disk.set { $0.locked.remove(path) } }
}

private final class SimulatedFile: LogFile {
    let disk: SimulatedDisk
    let inode: Int
    let path: String

    init(disk: SimulatedDisk, inode: Int, path: String) {
        self.disk = disk
        self.inode = inode
        self.path = path
    }

    var descriptor: Int32? { nil }
    func close() {}

    func byteCount() throws(SystemError) -> Int { disk.state.withLock { $0.inodes[inode]!.cached.count } }

    func read(into buffer: UnsafeMutableRawBufferPointer, at offset: Int) throws(SystemError) -> Int {
        disk.state.withLock { state in
            let bytes = state.inodes[inode]!.cached
            guard offset < bytes.count else { return 0 }
            let count = min(buffer.count, bytes.count - offset)
            bytes.withUnsafeBytes {
                buffer.copyMemory(from: UnsafeRawBufferPointer(rebasing: $0[offset..<offset + count]))
            }
            return count
        }
    }

    func write(_ bytes: UnsafeRawBufferPointer, at offset: Int) throws(SystemError) -> Int {
        disk.waitIfPaused()
        try disk.call("pwrite", path)
        let written = disk.state.withLock { state in
            let count = min(bytes.count, state.writeByteCountMax, state.room ?? .max)
            if count == 0 { return 0 }
            state.room? -= count
            let end = offset + count
            let missing = end - state.inodes[inode]!.cached.count
            if missing > 0 { state.inodes[inode]!.cached += [UInt8](repeating: 0, count: missing) }
            state.inodes[inode]!.cached.replaceSubrange(
                offset..<end, with: Array(UnsafeRawBufferPointer(rebasing: bytes[..<count])))
            let sectors = (offset / SimulatedDisk.sectorByteCount)...((end - 1) / SimulatedDisk.sectorByteCount)
            state.inodes[inode]!.dirtySectors.formUnion(sectors)
            return count
        }
        if written == 0 { throw SystemError("pwrite", path, code: ENOSPC) }
        return written
    }

    func allocate(byteCount: Int) throws(SystemError) {
        try disk.call("fallocate", path)
        let isFull = disk.state.withLock { state in
            if state.isFull { return true }
            let missing = byteCount - state.inodes[inode]!.cached.count
            if missing > 0 { state.inodes[inode]!.cached += [UInt8](repeating: 0, count: missing) }
            return false
        }
        if isFull { throw SystemError("fallocate", path, code: ENOSPC) }
    }

    func syncData() throws(SystemError) { try sync() }

    func sync() throws(SystemError) {
        do throws(SystemError) {
            try disk.call("fdatasync", path)
        } catch {
            // The pages are clean now, although the disk never got them. A power cut is different.
            disk.set { state in
                if case .error = state.fault { state.inodes[inode]!.dirtySectors = [] }
            }
            throw error
        }
        disk.set { $0.inodes[inode]!.writeBack() }
    }
}

/// Executes the requests at `wait`, which the kernel would have done in the meantime.
private final class SimulatedRing: SubmissionRing {
    private var submitted: (bytes: UnsafeRawBufferPointer, headByteCount: Int, file: any LogFile, offset: Int)?

    func submit(
        _ bytes: UnsafeRawBufferPointer, headByteCount: Int, to file: any LogFile, at offset: Int
    ) throws(SystemError) {
        submitted = (bytes, headByteCount, file, offset)
    }

    func wait() throws(SystemError) -> RingCompletion {
        let (bytes, headByteCount, file, offset) = submitted!
        submitted = nil
        let body = write(bytes[headByteCount...], to: file, at: offset + headByteCount)
        guard body == bytes.count - headByteCount else {
            return RingCompletion(body: body, head: -ECANCELED, synced: -ECANCELED)
        }
        let head = write(bytes[..<headByteCount], to: file, at: offset)
        guard head == headByteCount else { return RingCompletion(body: body, head: head, synced: -ECANCELED) }
        do throws(SystemError) {
            try file.syncData()
        } catch {
            return RingCompletion(body: body, head: head, synced: -error.code)
        }
        return RingCompletion(body: body, head: head, synced: 0)
    }

    private func write(_ bytes: Slice<UnsafeRawBufferPointer>, to file: any LogFile, at offset: Int) -> Int32 {
        do throws(SystemError) {
            return Int32(try file.write(UnsafeRawBufferPointer(rebasing: bytes), at: offset))
        } catch {
            return -error.code
        }
    }
}
