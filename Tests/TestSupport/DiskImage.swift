internal import Foundation

/// A small file system in a file, which a test can fill, and whose power it can cut.
package struct DiskImage {
    package enum Kind: String, Sendable {
        case ext4
        /// Takes new room for each write, also over what was written before.
        case btrfs
        case tmpfs
    }

    private let directory: TemporaryDirectory
    private let kind: Kind
    private let megabytes: Int
    package var path: String { directory.path + "/mount" }
    private var image: String { directory.path + "/image" }

    /// Skips the test if the machine can't mount this kind. Any other problem fails it.
    package init(_ kind: Kind, megabytes: Int) throws {
        let mayMount = try ChildProcess.run(["unshare", "--mount", "true"]).status != .exited(1)
        try skip(unless: mayMount, needs: "the right to mount file systems")
        try skip(unless: kind == .tmpfs || access("/dev/loop-control", W_OK) == 0, needs: "loop devices")
        self.kind = kind
        self.megabytes = megabytes
        directory = try TemporaryDirectory()
        do {
            try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: false)
            if kind != .tmpfs { try ChildProcess.check(["truncate", "-s", "\(megabytes)M", image]) }
            switch kind {
            case .ext4: try ChildProcess.check(["/sbin/mkfs.ext4", "-q", "-F", "-m", "0", image])
            case .btrfs: try ChildProcess.check(["/sbin/mkfs.btrfs", "-q", "-f", image])
            case .tmpfs: break
            }
            try mount()
        } catch {
            directory.remove()
            try skip(unless: !"\(error)".contains("unknown filesystem type"), needs: "a kernel with \(kind)")
            throw error
        }
    }

    package func mount() throws {
        switch kind {
        case .ext4, .btrfs: try ChildProcess.check(["mount", "-o", "loop", image, path])
        case .tmpfs: try ChildProcess.check(["mount", "-t", "tmpfs", "-o", "size=\(megabytes)m", "tmpfs", path])
        }
    }

    package func unmount() throws { try ChildProcess.check(["umount", path]) }

    /// Writes everything that has changed to the disk.
    package func sync() throws { try ChildProcess.check(["sync", "-f", path]) }

    /// EXT4_IOC_SHUTDOWN without flushing the journal: nothing reaches the disk after it. A sync that is under way can
    /// still report success for data that is lost, so only what was reported before the cut can be trusted.
    ///
    /// - Parameter lastStep: runs directly before the cut
    package func cutPower(after lastStep: () -> Void = {}) throws {
        let descriptor = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC)
        defer { close(descriptor) }
        var noLogFlush: UInt32 = 2
        lastStep()
        guard ioctl(descriptor, 0x8004_587D, &noLogFlush) == 0 else { throw Failure("no power cut: error \(errno)") }
    }

    private var ballast: String { path + "/ballast" }

    /// Leaves no more than `sparing` bytes free. Can be done again with less.
    package func fill(sparing: Int) throws {
        var statistics = statvfs()
        guard statvfs(path, &statistics) == 0 else { throw Failure("statvfs: error \(errno)") }
        let free = Int(statistics.f_bavail) * Int(statistics.f_frsize)
        guard free > sparing else { return }
        let old = (try? FileManager.default.attributesOfItem(atPath: ballast)[.size] as? Int) ?? 0
        try ChildProcess.check(["fallocate", "-l", "\(old + free - sparing)", ballast])
    }

    /// Leaves no room at all, whatever the file system says is free.
    package func fill() {
        let file = open(ballast, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0o600)
        defer { close(file) }
        let block = [UInt8](repeating: 1, count: 1 << 20)
        // Some find a little more room once what was written has found its place.
        for byteCount in [1 << 20, 1 << 16, 1 << 12, 1 << 12] {
            while write(file, block, byteCount) > 0 {}
            fsync(file)
        }
    }

    /// Like a disk that has been full for a while: no page of a file is waiting to be written, and no room comes back.
    package func fillForGood() throws {
        for _ in 0..<3 {
            try sync()
            fill()
        }
    }

    package func empty() { unlink(ballast) }

    /// Whatever happened, nothing stays mounted.
    package func remove() {
        if (try? unmount()) == nil { _ = try? ChildProcess.check(["umount", "-l", path]) }
        directory.remove()
    }
}
