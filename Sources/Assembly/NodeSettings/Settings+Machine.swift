package import HostProcess

extension Settings {
    /// Sets the memory for leaderboards and Redis buffers to what the process can have, unless it is configured.
    package mutating func adaptMemory(to limit: MemoryLimit? = MemoryLimit.find { try? TextFile.read($0) }) {
        if let limit, sources["redis-buffer-bytes-max"] == nil {
            redisBufferBytesMax = min(redisBufferBytesMax, limit.byteCount / 4)
        }
        guard sources["memory-bytes-max"] == nil else {
            if let limit, limit.byteCount < memoryBytesMax {
                let message = "memory-bytes-max is \(Self.gibibytes(memoryBytesMax)), but \(Self.text(of: limit))."
                cautions.append((message, "Lower the setting, or give the node more memory."))
            }
            return
        }
        let range = Self.memoryBytesMin...memoryBytesMax
        memoryBytesMax = MemoryLimit.budget(of: limit, parts: 1 + cluster.regionMirrors.count, in: range)
        let reason = limit.map { " (\(Self.text(of: $0)))" } ?? ""
        remarks.append(
            "Leaderboards may use \(Self.gibibytes(memoryBytesMax)) of memory\(reason); change this with memory-bytes-max."
        )
    }

    /// Lowers the number of connections if they could use up the open files that the log and the checkpoints need.
    package mutating func adaptConnections(to limit: Int = OpenFiles.raiseLimit()) {
        if dashboard != nil { dashboardConnectionsMax = min(dashboardConnectionsMax, max(1, limit / 16)) }
        let available = limit - (dashboard == nil ? 0 : dashboardConnectionsMax)
        let wanted = [httpConnectionsMax] + (redis == nil && redisLocal == nil ? [] : [redisConnectionsMax])
        // Configured numbers take precedence over defaults.
        let kept = ["http-connections-max", "redis-connections-max"].enumerated().filter {
            $0.offset < wanted.count && sources[$0.element] != nil
        }
        let granted = OpenFiles.connections(wanted, keeping: Set(kept.map(\.offset)), within: available)
        guard granted != wanted else { return }
        httpConnectionsMax = granted[0]
        if granted.count > 1 { redisConnectionsMax = granted[1] }
        let redis = granted.count > 1 ? " and \(granted[1]) Redis connections" : " connections"
        let message = "This process may open \(limit) files, so it accepts only \(granted[0]) HTTP\(redis)."
        cautions.append((message, "Raise the limit (ulimit -n, LimitNOFILE) for more."))
    }

    private static let memoryBytesMin = 64 << 20

    private static func text(of limit: MemoryLimit) -> String {
        let owner = limit.source == .machine ? "this machine has" : "this process or its container is limited to"
        return "\(owner) \(gibibytes(limit.byteCount))"
    }

    /// `1.5 GiB`
    private static func gibibytes(_ byteCount: Int) -> String {
        let tenths = (byteCount * 10 + (1 << 29)) >> 30
        return tenths < 10 ? "\(byteCount >> 20) MiB" : "\(tenths / 10)\(tenths % 10 == 0 ? "" : ".\(tenths % 10)") GiB"
    }
}
