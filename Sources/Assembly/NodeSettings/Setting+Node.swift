import Admission
import ControlPlane
import HostProcess

/// Where a node listens, where it keeps its data, and how much it may use.
extension Setting {
    static let node: [Setting] = [
        Setting(
            key: "data-dir", kind: .path, defaultText: "./laurel-data", scope: .node,
            meaning: "Directory for the log and checkpoints. Created if missing. Only one process can use it at a time."
        ) { text, settings in
            settings.dataDirectory = text
            return text.isEmpty ? "must not be empty" : nil
        },
        Setting(
            key: "http", kind: .address, values: "port 0 to 65535", defaultText: "127.0.0.1:8080", scope: .node,
            meaning: "Listen address of the HTTP API. Port 0 picks a free port; 0.0.0.0 accepts remote connections."
        ) { text, settings in
            // The command laurel reads the same variable, where the value may be a URL.
            if let url = AdminAddress(text), let isSecure = url.isSecure {
                guard !isSecure, let port = url.port else {
                    return
                        "is a URL, but not http://host:port. Write the host:port to listen on, and set tls-certificate for HTTPS. "
                        + "If LAUREL_HTTP is meant for the command laurel, unset it for laureld"
                }
                (settings.httpHost, settings.httpPort) = (url.host, port)
                return nil
            }
            guard let address = address(text) else { return "is not host:port, such as 0.0.0.0:8080" }
            (settings.httpHost, settings.httpPort) = address
            return nil
        },
        address(
            "redis", \.redis, freePort: true, values: "off, or port 0 to 65535", .node,
            "Listen address for the Redis protocol (Redis itself uses port 6379). Port 0 picks a free port."),
        address(
            "redis-local", \.redisLocal, freePort: true, values: "off, or port 0 to 65535", .node,
            "Loopback address for Redis clients that can't send a password. They act as redis-local-key."),
        optional(
            "redis-local-key", .path, none: "none", \.redisLocalKey, .node,
            "File with the API key that clients of redis-local act as."),
        Setting(
            key: "admin", kind: .address, values: "off, or port 0 to 65535", defaultText: "off", scope: .node,
            meaning: "Listen address of the admin API and the dashboard. Port 0 picks a free port."
        ) { text, settings in
            // The command laurel reads the same variable, where the value may be a URL.
            let address = AdminAddress(text)
            let port = address?.port ?? address?.isSecure.map { $0 ? 443 : 80 }
            settings.admin = port.map { (address!.host, $0) }
            settings.isAdminURLSecure = address?.isSecure
            return text == "off" || settings.admin != nil ? nil : "is neither off, host:port nor http://host:port"
        },
        boolean(
            "admin-insecure", \.isAdminInsecure, .node,
            "Allows the admin API to listen on a non-loopback address without TLS."),
        word(
            "durability", \.durability, .node,
            "Whether writes are acknowledged after they are synced to disk (durable) or immediately (relaxed)."),
        Setting(
            key: "control", kind: .text, values: "sqlite, sqlite:path, or postgres://…", defaultText: "sqlite",
            scope: .cluster,
            meaning:
                "Database for tenants, projects and API keys: control.sqlite in the data directory, another SQLite file (which nodes on one machine can share), or Postgres."
        ) { text, settings in
            settings.controlURL = text == "sqlite" ? nil : text
            return text == "sqlite" || isDatabase(text)
                ? nil : "is neither sqlite, sqlite:path, nor the URL of a Postgres database"
        },
        Setting(
            key: "lost-installation", kind: .text, values: "none, or an installation's ID", defaultText: "none",
            scope: .node, meaning: "Installation whose control database is lost for good. The node accepts another one."
        ) { text, settings in
            settings.lostInstallation = Int64(text)
            return text == "none" || Int64(text) != nil ? nil : "is not the ID of an installation"
        },
        Setting(
            key: "pepper", kind: .secret, values: "64 hexadecimal digits", defaultText: "the file pepper",
            scope: .cluster,
            meaning: "Secret used to hash API keys. Must be the same on all nodes that share a control database."
        ) { text, settings in
            settings.pepper = KeyDigest(hexadecimal: text)?.bytes
            return settings.pepper == nil ? "is not 64 hexadecimal digits" : nil
        },
        peppers(
            "pepper-accepted", \.acceptedPeppers,
            "Other peppers that are fully valid, so that nodes can change theirs one at a time."),
        peppers(
            "pepper-retired", \.retiredPeppers,
            "Earlier peppers, newest first. The keys that were made with them stay valid, but nothing that they have signed."
        ),
        Setting(
            key: "keys-seed", kind: .secret, values: "64 hexadecimal digits", defaultText: "none", scope: .node,
            meaning: "Secret from which the admin key and operator token are derived, so that all nodes share them."
        ) { text, settings in
            settings.keysSeed = KeyDigest(hexadecimal: text)?.bytes
            return settings.keysSeed == nil ? "is not 64 hexadecimal digits" : nil
        },
        Setting(
            key: "history", kind: .text, values: "sqlite, sqlite:path, postgres://…, or off", defaultText: "sqlite",
            scope: .cluster,
            meaning:
                "Database for the event history: history.sqlite in the data directory, another SQLite file, Postgres, or off. A cluster requires Postgres."
        ) { text, settings in
            settings.history = text == "off" ? nil : text
            return ["sqlite", "off"].contains(text) || isDatabase(text)
                ? nil : "is neither sqlite, sqlite:path, the URL of a Postgres database, nor off"
        },
        number(
            "history-days", \.historyDays, 1...36_500, .cluster,
            "Event retention in days. Older events are deleted a month at a time (a day at a time in Postgres)."),
        number(
            "history-log-bytes", \.historyLogBytes, (64 << 20)...(1 << 44), unit: .bytes, .node,
            "Maximum amount of local log retained while the history lags. Beyond it, the history loses events."),
        number(
            "purge-after-seconds", \.purgeAfterSeconds, 0...315_360_000, unit: .seconds, .cluster,
            "How long a deleted leaderboard, project or tenant can be brought back before it is purged."),
        list(
            "webhook-allow", of: "an address or range", \.webhookRanges,
            values: "none, or addresses and ranges separated by commas", .cluster,
            "Private addresses that webhooks may be sent to, with or without TLS. Public addresses require https://."
        ) { try? AddressRange($0) },
        list(
            "login-allow", of: "an address or range", \.loginRanges,
            values: "none, or addresses and ranges separated by commas", .cluster,
            "Private addresses of identity providers, which may use any port, with or without TLS."
        ) { try? AddressRange($0) },
        optional(
            "outbound-authority", .path, none: "none", \.outboundAuthority, .cluster,
            "PEM file with CAs that webhooks and JWKS downloads trust in addition to the system trust store."),
        toggle("demo", \.hasDemonstration, .cluster, "Serves a public, interactive demo at /demo."),
        list(
            "grafana-url", of: "the address of a panel, such as https://grafana.example/d-solo/disk?panelId=2",
            \.grafanaPanels, values: "none, or URLs separated by commas", .node,
            "Grafana panels to embed in the dashboard's Service page."
        ) { isPanel($0) ? $0 : nil },
        number(
            "shards", \.shardCount, 1...4096, .cluster,
            "Initial number of shards. Leave it unchanged after resharding a cluster."),
        number(
            "memory-bytes-max", \.memoryBytesMax, (64 << 20)...(1 << 44), unit: .bytes, .node,
            "Memory limit for loaded leaderboards. Above it, the least recently used are unloaded until needed."
        ),
        number(
            "checkpoint-bytes", \.checkpointBytes, (1 << 20)...(1 << 36), unit: .bytes, .node,
            "Log growth that triggers a shard's checkpoint. Lower values mean faster restarts but more disk writes."),
        number(
            "checkpoint-seconds", \.checkpointSeconds, 1...86_400, unit: .seconds, .node,
            "Maximum time between a change to a shard and its next checkpoint."),
        number(
            "idempotency-bytes", \.idempotencyBytes, (1 << 20)...(1 << 37), unit: .bytes, .node,
            "Disk limit for one project's idempotency keys in one shard. Above it, the oldest expire early."),
        number(
            "attachment-bytes", \.attachmentBytes, (1 << 20)...(1 << 37), unit: .bytes, .node,
            "Limit for one leaderboard's attachments. Moving it to another shard takes three times as much memory."),
        word(
            "limits", \.limits, .node,
            "For tests only: small shrinks log records and tables, so that a few requests reach their limits."),
        number(
            "log-segment-bytes", \.logSegmentBytes, (16 << 20)...(1 << 32), unit: .bytes, .node,
            "Size of a log segment file, a multiple of 4096. Disk space is freed a segment at a time."),
        word(
            "log-write-method", \.logWriteMethod, .node,
            "Whether log writes use io_uring: if available and faster (automatic), always (ring) or never (plain)."),
        word(
            "socket-method", \.socketMethod, .node,
            "Whether client sockets use io_uring: if there are many (automatic), always (ring) or never (plain)."),
        number(
            "http-body-bytes-max", \.httpBodyBytesMax, 1024...(3 << 20), unit: .bytes, .node,
            "Maximum size of a request body, except for bulk uploads."),
        number("http-updates-max", \.httpUpdatesMax, 1...1000, .node, "Maximum number of updates per request."),
        number(
            "http-connections-max", \.httpConnectionsMax, 1...1_000_000, .node,
            "Maximum number of concurrent HTTP connections. Additional connections wait to be accepted."),
        number(
            "http-idle-seconds", \.httpIdleSeconds, 1...3600, unit: .seconds, .node,
            "Time after which an idle HTTP connection is closed."),
        number(
            "http-streams-per-address", \.httpStreamsPerAddress, 1...1_000_000, .node,
            "Maximum number of live leaderboards that one IP address can watch at a time."),
        number(
            "redis-connections-max", \.redisConnectionsMax, 1...1_000_000, .node,
            "Maximum number of concurrent Redis connections. Additional clients get an error and are disconnected."),
        number(
            "redis-reply-bytes-max", \.redisReplyBytesMax, (1 << 20)...(1 << 30), unit: .bytes, .node,
            "Approximate maximum size of a Redis reply, counting each entry as 64 bytes."),
        number(
            "redis-buffer-bytes-max", \.redisBufferBytesMax, (1 << 20)...(1 << 31), unit: .bytes, .node,
            "Memory for the queued commands of long Redis pipelines and large transactions. One tenant can use half."),
        number(
            "redis-patience-seconds", \.redisPatienceSeconds, 1...3600, unit: .seconds, .node,
            "Timeout for a Redis client to authenticate, finish sending a command or read its replies."),
        number(
            "redis-readonly-age-milliseconds", \.redisReadOnlyAgeMilliseconds, 1...86_400_000, unit: .milliseconds,
            .node,
            "Maximum staleness of the data that a Redis client reads from a cluster after READONLY."),
        number(
            "shutdown-seconds", \.shutdownSeconds, 1...3600, unit: .seconds, .node,
            "Timeout for a graceful shutdown, including requests in progress and the final checkpoint."),
        number(
            "stuck-seconds", \.stuckSeconds, 1...3600, unit: .seconds, .node,
            "How long an event loop or task can be blocked before the health checks fail."),
        number(
            "clock-confirm-seconds", \.clockConfirmSeconds, 0...86_400, unit: .seconds, .node,
            "How long a clock that has jumped ahead must go uncorrected before the node accepts it. "
                + "NTP or other nodes can confirm it sooner. 0 accepts every jump at once."),
        word("log-level", \.logLevel, .node, "Minimum severity of the messages logged to standard error."),
    ]
}

/// Whether a text can be the address of a frame, and stand in a page's policy.
private func isPanel(_ text: String) -> Bool {
    guard let start = ["https://", "http://"].first(where: text.lowercased().hasPrefix),
        text.utf8.allSatisfy({ 0x21...0x7E ~= $0 && !#"'"<>;\\*"#.utf8.contains($0) })
    else { return false }
    return text.dropFirst(start.count).first.map { $0 != "/" } ?? false
}

/// Whether a text names an SQLite file or a Postgres database.
private func isDatabase(_ text: String) -> Bool {
    ["postgres://", "postgresql://", "sqlite:"].contains { text.hasPrefix($0) && text != $0 }
}

extension Setting {
    /// Unlike `list`, it doesn't quote an item that is wrong.
    fileprivate static func peppers(_ key: String, _ place: Place<[[UInt8]]>, _ meaning: String) -> Setting {
        let values = "up to \(KeyPepper.retiredCountMax) peppers, separated by commas"
        return Setting(key: key, kind: .secret, values: values, defaultText: "none", scope: .cluster, meaning: meaning)
        {
            text, settings in
            let items = text == "none" ? [] : text.filter { $0 != " " }.split(separator: ",")
            settings[keyPath: place] = items.compactMap { KeyDigest(hexadecimal: String($0))?.bytes }
            if items.count > KeyPepper.retiredCountMax { return "has more than \(KeyPepper.retiredCountMax) peppers" }
            return settings[keyPath: place].count == items.count ? nil : "has an item that is not 64 hexadecimal digits"
        }
    }
}
