@testable import HostProcess
import Testing

@Suite("The memory limit of a process")
struct MemoryLimitTests {
    /// The files of the system, for a machine with 16 GiB.
    struct System: Sendable, CustomTestStringConvertible {
        var testDescription: String
        var cgroup: String
        var mounts: String
        var files: [String: String] = [:]
        var limit: MemoryLimit

        func read(_ path: String) -> String? {
            switch path {
            case "/proc/meminfo":
                "MemTotal:       16777216 kB\nMemFree:          845120 kB\nMemAvailable:   11922032 kB\n"
            case "/proc/self/cgroup": cgroup
            case "/proc/self/mountinfo": "22 1 254:1 / / rw,relatime shared:1 - ext4 /dev/vda1 rw\n" + mounts
            default: files[path]
            }
        }
    }

    private static func group(_ megabytes: Int) -> MemoryLimit {
        MemoryLimit(byteCount: megabytes << 20, source: .controlGroup)
    }
    private static let machine = MemoryLimit(byteCount: 16 << 30, source: .machine)
    private static let unified =
        "35 25 0:30 / /sys/fs/cgroup rw,nosuid,nodev,noexec,relatime shared:9 - cgroup2 cgroup2 rw,nsdelegate,memory_recursiveprot\n"
    private static let container = "898b44c4a066d2dc6343c21d8a5b7c6a77079367d23bcde8c88be0eb204d3a1e"

    static let systems = [
        System(
            testDescription: "a machine without control groups", cgroup: "", mounts: "", limit: machine),
        System(
            testDescription: "a service of systemd, its slice has a limit", cgroup: "0::/system.slice/laurel.service\n",
            mounts: unified,
            files: [
                "/sys/fs/cgroup/system.slice/laurel.service/memory.max": "max\n",
                "/sys/fs/cgroup/system.slice/laurel.service/memory.high": "max\n",
                "/sys/fs/cgroup/system.slice/memory.max": "3221225472\n",
            ], limit: group(3072)),
        System(
            testDescription: "a service that is slowed down above MemoryHigh",
            cgroup: "0::/system.slice/laurel.service\n",
            mounts: unified,
            files: [
                "/sys/fs/cgroup/system.slice/laurel.service/memory.max": "2147483648\n",
                "/sys/fs/cgroup/system.slice/laurel.service/memory.high": "1073741824\n",
            ], limit: group(1024)),
        System(
            testDescription: "a session without a limit", cgroup: "0::/user.slice/user-1000.slice/session-3.scope\n",
            mounts: unified, files: ["/sys/fs/cgroup/user.slice/memory.max": "max\n"], limit: machine),
        System(
            testDescription: "a container, version 2", cgroup: "0::/\n",
            mounts: "486 477 0:30 / /sys/fs/cgroup ro,nosuid,nodev,noexec,relatime - cgroup2 cgroup rw\n",
            files: ["/sys/fs/cgroup/memory.max": "536870912\n", "/sys/fs/cgroup/memory.high": "max\n"],
            limit: group(512)),
        System(
            testDescription: "a container that sees the machine's path", cgroup: "0::/../../system.slice/x.scope\n",
            mounts: "486 477 0:30 / /sys/fs/cgroup ro,nosuid,nodev,noexec,relatime - cgroup2 cgroup rw\n",
            files: ["/sys/fs/cgroup/memory.max": "536870912\n"], limit: group(512)),
        System(
            testDescription: "a container, version 1",
            cgroup:
                "12:cpu,cpuacct:/docker/\(container)\n4:memory:/docker/\(container)\n1:name=systemd:/docker/\(container)\n0::/\n",
            mounts: """
                1795 1790 0:33 /docker/\(container) /sys/fs/cgroup/cpu,cpuacct ro,relatime master:12 - cgroup cgroup rw,cpu,cpuacct
                1801 1790 0:41 /docker/\(container) /sys/fs/cgroup/memory ro,relatime master:17 - cgroup cgroup rw,memory

                """,
            files: [
                "/sys/fs/cgroup/memory/memory.limit_in_bytes": "1073741824\n",
                "/sys/fs/cgroup/memory/docker/memory.limit_in_bytes": "1\n",
            ], limit: group(1024)),
        System(
            testDescription: "a container of a pod, whose limit only the statistics show",
            cgroup: "9:memory:/kubepods/burstable/pod4b7e9/\(container)\n",
            mounts:
                "980 970 0:34 /kubepods/burstable/pod4b7e9/\(container) /sys/fs/cgroup/memory ro - cgroup cgroup rw,memory\n",
            files: [
                "/sys/fs/cgroup/memory/memory.limit_in_bytes": "9223372036854771712\n",
                "/sys/fs/cgroup/memory/memory.stat":
                    "cache 5406720\nrss 1081344\nhierarchical_memory_limit 2147483648\ntotal_cache 5406720\n",
            ], limit: group(2048)),
        System(
            testDescription: "version 1 without a limit", cgroup: "4:memory:/\n0::/\n",
            mounts: """
                36 32 0:33 / /sys/fs/cgroup/memory rw,relatime - cgroup cgroup rw,memory
                42 32 0:39 / /sys/fs/cgroup/unified rw,relatime - cgroup2 cgroup2 rw

                """,
            files: [
                "/sys/fs/cgroup/memory/memory.limit_in_bytes": "9223372036854771712\n",
                "/sys/fs/cgroup/memory/memory.stat": "hierarchical_memory_limit 9223372036854771712\n",
            ], limit: machine),
        System(
            testDescription: "a container that sees the groups of others", cgroup: "4:memory:/docker/\(container)\n",
            mounts: """
                1700 1690 0:41 /docker/0a1b2c /host/sys/fs/cgroup/memory ro - cgroup cgroup rw,memory
                1801 1790 0:41 /docker/\(container) /sys/fs/cgroup/memory ro - cgroup cgroup rw,memory

                """,
            files: [
                "/host/sys/fs/cgroup/memory/memory.limit_in_bytes": "1048576\n",
                "/sys/fs/cgroup/memory/memory.limit_in_bytes": "4294967296\n",
            ], limit: group(4096)),
    ]

    @Test("is the smallest limit of its control groups, or the machine's memory", arguments: systems)
    func limits(system: System) { #expect(MemoryLimit.find(system.read) == system.limit) }

    @Test("is unknown without information from the system")
    func unknown() {
        #expect(MemoryLimit.find { _ in nil } == nil)
        #expect(MemoryLimit.find { _ in "nonsense\n:::\n- - - -" } == nil)
    }

    @Test(
        "gives leaderboards half of it, within bounds",
        arguments: [(16_384, 1, 4096), (8192, 1, 4096), (2048, 1, 1024), (2048, 2, 512), (100, 1, 64), (0, 3, 64)])
    func budget(megabytes: Int, parts: Int, share: Int) {
        let range = 64 << 20...4 << 30
        #expect(MemoryLimit.budget(of: Self.group(megabytes), parts: parts, in: range) == share << 20)
        #expect(MemoryLimit.budget(of: nil, parts: parts, in: range) == 4 << 30)
    }
}
