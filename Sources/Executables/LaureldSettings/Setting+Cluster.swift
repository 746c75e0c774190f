import NATSClient

/// What a node of a cluster needs: the shared log, gossip, calls between nodes, and other regions.
extension Setting {
    static let cluster: [Setting] = [
        Setting(
            key: "cluster", kind: .text, values: "off, or 1 to 32 letters, digits, - and _", defaultText: "off",
            scope: .cluster,
            meaning: "Name of the cluster that this node is part of. Off: a standalone node, with a log of its own."
        ) { text, settings in
            settings.cluster.name = text == "off" ? nil : text
            return text == "off" || isClusterName(text)
                ? nil : "is not the name of a cluster: 1 to 32 letters, digits, - and _"
        },
        list(
            "cluster-log", of: "an address", \.cluster.logServers, values: "none, or host:port separated by commas",
            .cluster, "All NATS servers that keep the cluster's log. See jetstream.md."
        ) { ServerAddress($0) },
        optional(
            "cluster-log-user", .text, none: "none", \.cluster.logUser, .cluster, "User for the log's servers."),
        optional(
            "cluster-log-password", .text, none: "none", \.cluster.logPassword, .cluster, "Password of that user."),
        optional(
            "cluster-log-token", .text, none: "none", \.cluster.logToken, .cluster,
            "Token for the log's servers, instead of a user."),
        optional(
            "cluster-log-credentials", .path, none: "none", \.cluster.logCredentials, .cluster,
            "NATS credentials file, or a file with the seed of an nkey, instead of a user. Read at the start."),
        optional(
            "cluster-log-system-user", .text, none: "none", \.cluster.systemUser, .cluster,
            "User of the servers' system account, to check at the start that they sync every write. None: the log's own user asks."
        ),
        optional(
            "cluster-log-system-password", .text, none: "none", \.cluster.systemPassword, .cluster,
            "Password of that user."),
        optional(
            "cluster-log-system-credentials", .path, none: "none", \.cluster.systemCredentials, .cluster,
            "Credentials file, or a file with the seed of an nkey, of a user of the system account."),
        boolean(
            "cluster-log-tls", \.cluster.logTLS, .cluster,
            "Connects to the log's servers with TLS only."),
        optional(
            "cluster-log-authority", .path, none: "none", \.cluster.logAuthority, .cluster,
            "PEM file of the authorities that sign the servers' certificates. None: those that the machine trusts."),
        optional(
            "cluster-log-certificate", .path, none: "none", \.cluster.logCertificate, .node,
            "PEM file of this node's certificate for the log's servers, if they ask for one."),
        optional(
            "cluster-log-certificate-key", .path, none: "none", \.cluster.logCertificateKey, .node,
            "PEM file of that certificate's private key."),
        address(
            "cluster-listen", \.cluster.listen, values: "off, or host:port", .node,
            "Address to listen on for calls of the other nodes."),
        announcement(
            "cluster-announce", \.cluster.announce,
            "Name or address at which the other nodes reach this one, if it differs from where it listens, as with 0.0.0.0 or [::]. The default port is that of cluster-listen."
        ),
        optional(
            "cluster-certificate", .path, none: "off", \.cluster.certificate, .node,
            "PEM file of this node's certificate for the other nodes."),
        optional(
            "cluster-certificate-key", .path, none: "off", \.cluster.key, .node,
            "PEM file of that certificate's private key."),
        optional(
            "cluster-authority", .path, none: "off", \.cluster.authority, .cluster,
            "PEM file of the authority that signs the certificates of this cluster's nodes, and nothing else."),
        boolean(
            "cluster-cleartext", \.cluster.isCleartext, .cluster,
            "Allows nodes of one machine to connect without certificates. Only loopback addresses are accepted then."),
        number(
            "cluster-log-groups", \.cluster.logGroups, 1...64, .cluster,
            "Number of streams that the log is divided into. Fixed when the cluster is created."),
        number(
            "cluster-log-bytes", \.cluster.logBytesMax, (1 << 20)...(1 << 44), unit: .bytes, .cluster,
            "Size of a stream, reserved on each server; the disk needs more than twice as much. A nearly full stream refuses writes until it is cut."
        ),
        number(
            "cluster-events-bytes", \.cluster.eventBytesMax, 0...(1 << 44), unit: .bytes, .cluster,
            "Size of a NATS stream with all events for other programs, from which the oldest go. 0: there is none."),
        Setting(
            key: "cluster-log-keep", kind: .duration, values: "0 to 365d: a number and s, m, h or d",
            defaultText: "24h", scope: .cluster,
            meaning:
                "How long the log keeps records that the checkpoints of two nodes have replaced. A stream that is three quarters full keeps less."
        ) { text, settings in
            guard let seconds = seconds(text), 0...(365 * 86_400) ~= seconds else {
                return "is not a duration of at most 365d, such as 90s, 30m, 24h or 7d"
            }
            settings.cluster.logKeepSeconds = seconds
            return nil
        },
        boolean(
            "cluster-log-create", \.cluster.createsLog, .node,
            "Creates missing streams. Only for the first start of a cluster: later, a missing stream is a loss."),
        boolean(
            "cluster-log-create-once", \.cluster.createsLogOnce, .node,
            "The same, but only until this data directory has been used with a log."),
        address(
            "cluster-gossip", \.cluster.gossip, freePort: true, values: "off, or host:port", .node,
            "Address to listen on for datagrams of the other nodes."),
        announcement(
            "cluster-gossip-announce", \.cluster.gossipAnnounce,
            "The same as cluster-announce for datagrams. Off: its host, with the port of cluster-gossip."),
        list(
            "cluster-seeds", of: "address:port", \.cluster.seeds, values: "none, or host:port separated by commas",
            .node,
            "Two or three nodes that are nearly always up, through which this one finds the others. A name stands for all its addresses, and is resolved every two seconds."
        ) { address($0) },
        optional(
            "cluster-keys", .path, none: "off", \.cluster.keyFile, .cluster,
            "File of the keys that encrypt gossip, one per line: a number, a space, 64 hexadecimal digits. The first is used to send."
        ),
        Setting(
            key: "cluster-zone", kind: .text, values: "up to 64 bytes", defaultText: "none", scope: .node,
            meaning:
                "Failure domain of this node, such as a rack. Followers of a shard are placed in other zones than its owner, if possible."
        ) { text, settings in
            settings.cluster.zone = text == "none" ? "" : text
            return text.utf8.count > 64 ? "is too long" : nil
        },
        number(
            "cluster-weight", \.cluster.weight, 0...1_000_000, .node,
            "Share of the shards that this node takes, relative to the others. 0: none while others are up."),
        optional(
            "region", .text, none: "off", \.cluster.region, .cluster,
            "Name of this cluster's region in regions-file. Off: there is only one region."),
        optional(
            "regions-file", .path, none: "off", \.cluster.regionsFile, .cluster,
            "File of all regions and of the leaderboards' home regions, the same everywhere. Read at the start and when it changes."
        ),
        address(
            "region-listen", \.cluster.regionListen, values: "off, or host:port", .node,
            "Address for calls of other regions, if this node is a gateway of its region."),
        Setting(
            key: "region-mirrors", kind: .list, values: "none, or names of regions separated by commas",
            defaultText: "none", scope: .cluster,
            meaning:
                "Other regions whose log is mirrored here, and kept in memory by this node for reads that may be stale."
        ) { text, settings in
            settings.cluster.regionMirrors =
                text == "none" ? [] : text.split(separator: ",").map { String($0.filter { $0 != " " }) }
            return nil
        },
        number(
            "cluster-followers", \.cluster.followers, 0...16, .cluster,
            "Number of nodes besides its owner that keep each shard in memory, ready to take over."),
        number(
            "cluster-hot-reads", \.cluster.hotReads, 0...100_000_000, .node,
            "At this many reads a second of another node's shard, or more, this node keeps the shard in memory and answers them itself, just as fresh. 0: never."
        ),
        number(
            "cluster-lease-milliseconds", \.cluster.leaseMilliseconds, 500...60_000, unit: .milliseconds, .cluster,
            "How long an owner answers reads after its last append. A dead owner's shards are taken over a little later."
        ),
    ]

    /// The name becomes a part of the log's subjects and streams.
    private static func isClusterName(_ text: String) -> Bool {
        1...32 ~= text.utf8.count && text.wholeMatch(of: /[A-Za-z0-9_-]+/) != nil
    }
}
