import Admission
import ControlPlane
import HostProcess

/// Where a node listens, where it keeps its data, and how much it may use.
extension Setting {
    static let node: [Setting] = [
        Setting(
            key: "data-dir", kind: .path, defaultText: "./laurel-data", scope: .node,
            meaning: "Directory of the log and the checkpoints. Created if missing; used by one process at a time."
        ) { text, settings in
            settings.dataDirectory = text
            return text.isEmpty ? "must not be empty" : nil
        },
        Setting(
            key: "http", kind: .address, values: "port 0 to 65535", defaultText: "127.0.0.1:8080", scope: .node,
            meaning: "Address of the HTTP API. Port 0 takes a free port and prints it; 0.0.0.0 serves other machines."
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
            "Address of the Redis protocol. Port 0 takes a free port and prints it. Redis itself uses 6379."),
        Setting(
            key: "admin", kind: .address, values: "off, or port 0 to 65535", defaultText: "off", scope: .node,
            meaning: "Address of the admin API and the dashboard. Port 0 takes a free port and prints it."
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
            "Allows the admin API on an address that other machines reach, without TLS."),
        word(
            "durability", \.durability, .node,
            "When writes are acknowledged: once they would survive a power cut, or at once, before the log is written."),
        Setting(
            key: "control", kind: .text, values: "sqlite, sqlite:path, or postgres://…", defaultText: "sqlite",
            scope: .cluster,
            meaning:
                "Database of tenants, projects and keys: control.sqlite in the data directory, another SQLite file, which nodes of one machine can share, or Postgres."
        ) { text, settings in
            settings.controlURL = text == "sqlite" ? nil : text
            return text == "sqlite" || isDatabase(text)
                ? nil : "is neither sqlite, sqlite:path, nor the URL of a Postgres database"
        },
        Setting(
            key: "pepper", kind: .secret, values: "64 hexadecimal digits", defaultText: "the file pepper",
            scope: .cluster,
            meaning: "Secret that the digests of keys depend on. Nodes that share a control database need the same."
        ) { text, settings in
            settings.pepper = KeyDigest(hexadecimal: text)?.bytes
            return settings.pepper == nil ? "is not 64 hexadecimal digits" : nil
        },
        Setting(
            key: "keys-seed", kind: .secret, values: "64 hexadecimal digits", defaultText: "none", scope: .node,
            meaning: "Secret from which the admin key and the operator's token are derived, the same on all nodes."
        ) { text, settings in
            settings.keysSeed = KeyDigest(hexadecimal: text)?.bytes
            return settings.keysSeed == nil ? "is not 64 hexadecimal digits" : nil
        },
        Setting(
            key: "history", kind: .text, values: "sqlite, sqlite:path, postgres://…, or off", defaultText: "sqlite",
            scope: .node,
            meaning:
                "Database of events: history.sqlite in the data directory, another SQLite file, Postgres, or none. A cluster needs Postgres."
        ) { text, settings in
            settings.history = text == "off" ? nil : text
            return ["sqlite", "off"].contains(text) || isDatabase(text)
                ? nil : "is neither sqlite, sqlite:path, the URL of a Postgres database, nor off"
        },
        number(
            "history-days", \.historyDays, 1...36_500, .node,
            "For how many days events are kept. Older ones are removed by whole months, in Postgres by whole days."),
        number(
            "history-log-bytes", \.historyLogBytes, (64 << 20)...(1 << 44), unit: .bytes, .node,
            "How much of its own log a node keeps for a history that is behind. Beyond that it loses events."),
        list(
            "webhook-allow", of: "an address or range", \.webhookRanges,
            values: "none, or addresses and ranges separated by commas", .cluster,
            "Private addresses to which webhooks may be sent, also without TLS. On the internet they need https://."
        ) { try? AddressRange($0) },
        toggle("demo", \.hasDemonstration, .cluster, "Shows at /demo what Laurel does, for everybody to play with."),
        list(
            "grafana-url", of: "the address of a panel, such as https://grafana.example/d-solo/disk?panelId=2",
            \.grafanaPanels, values: "none, or URLs separated by commas", .node,
            "Panels of Grafana that the dashboard's page Service shows."
        ) { isPanel($0) ? $0 : nil },
        number(
            "shards", \.shardCount, 1...4096, .cluster,
            "Number of shards with which the data is created. It stays the same when a cluster divides them."),
        number(
            "memory-bytes-max", \.memoryBytesMax, (64 << 20)...(1 << 44), unit: .bytes, .node,
            "Memory for all loaded leaderboards. Above it, those unused for longest are unloaded until they are needed."
        ),
        number(
            "checkpoint-bytes", \.checkpointBytes, (1 << 20)...(1 << 36), unit: .bytes, .node,
            "Growth of a shard's log after which the shard is checkpointed. Less: faster restarts, more writing."),
        number(
            "checkpoint-seconds", \.checkpointSeconds, 1...86_400, unit: .seconds, .node,
            "Longest time between a change of a shard and its next checkpoint."),
        number(
            "log-segment-bytes", \.logSegmentBytes, (16 << 20)...(1 << 32), unit: .bytes, .node,
            "Size of a log file, a multiple of 4096. Space is freed by whole files."),
        word(
            "log-write-method", \.logWriteMethod, .node,
            "How the log is written: with io_uring where that is allowed and faster, always with it, or never."),
        word(
            "socket-method", \.socketMethod, .node,
            "How clients' connections receive and send: with io_uring if there are many, always with it, or never."),
        number(
            "http-body-bytes-max", \.httpBodyBytesMax, 1024...(3 << 20), unit: .bytes, .node,
            "Largest body of a request, except for uploads."),
        number("http-updates-max", \.httpUpdatesMax, 1...1000, .node, "Most updates in one request."),
        number(
            "http-connections-max", \.httpConnectionsMax, 1...1_000_000, .node,
            "Most HTTP connections at a time. Further ones wait to be accepted."),
        number(
            "http-idle-seconds", \.httpIdleSeconds, 1...3600, unit: .seconds, .node,
            "Time after which an idle HTTP connection is closed."),
        number(
            "http-streams-per-address", \.httpStreamsPerAddress, 1...1_000_000, .node,
            "Most live boards that one address may watch at a time."),
        number(
            "redis-connections-max", \.redisConnectionsMax, 1...1_000_000, .node,
            "Most Redis connections at a time. Further ones get an error and are closed."),
        number(
            "redis-reply-bytes-max", \.redisReplyBytesMax, (1 << 20)...(1 << 30), unit: .bytes, .node,
            "Approximate size of the largest reply: a reply may have one entry for every 64 bytes of it."),
        number(
            "redis-patience-seconds", \.redisPatienceSeconds, 1...3600, unit: .seconds, .node,
            "Timeout for a client that hasn't authenticated, hasn't finished a command or doesn't read its replies."),
        number(
            "redis-readonly-age-milliseconds", \.redisReadOnlyAgeMilliseconds, 1...86_400_000, unit: .milliseconds,
            .node,
            "Greatest age of the data that a client reads after READONLY, in a cluster."),
        number(
            "shutdown-seconds", \.shutdownSeconds, 1...3600, unit: .seconds, .node,
            "Longest time that a stop may take, with requests in progress and the last checkpoint."),
        number(
            "stuck-seconds", \.stuckSeconds, 1...3600, unit: .seconds, .node,
            "Time after which a blocked event loop or task fails the health checks."),
        word("log-level", \.logLevel, .node, "Least important messages that are written to standard error."),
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
