import NATS

/// What a node of a cluster needs: the shared log, gossip, calls between nodes, and other regions.
extension Setting {
    static let cluster: [Setting] = [
        Setting(
            key: "cluster", kind: .text, values: "off, or 1 to 32 letters, digits, - and _", defaultText: "off",
            scope: .cluster,
            meaning: "Name of the cluster to join. If off, the node runs standalone with a local log."
        ) { text, settings in
            settings.cluster.name = text == "off" ? nil : text
            return text == "off" || isClusterName(text)
                ? nil : "is not the name of a cluster: 1 to 32 letters, digits, - and _"
        },
        list(
            "cluster-log", of: "an address", \.cluster.logServers, values: "none, or host:port separated by commas",
            .cluster, "Addresses of all NATS servers that store the cluster's log. See docs/cluster/nats.md."
        ) { ServerAddress($0) },
        optional(
            "cluster-log-user", .text, none: "none", \.cluster.logUser, .cluster, "User name for the NATS servers."),
        optional(
            "cluster-log-password", .text, none: "none", \.cluster.logPassword, .cluster, "Password of the NATS user."),
        optional(
            "cluster-log-token", .text, none: "none", \.cluster.logToken, .cluster,
            "Token for the NATS servers, used instead of a user name and password."),
        optional(
            "cluster-log-credentials", .path, none: "none", \.cluster.logCredentials, .cluster,
            "NATS credentials file or NKey seed file, used instead of a user name and password. Read at startup."),
        optional(
            "cluster-log-system-user", .text, none: "none", \.cluster.systemUser, .cluster,
            "NATS system account user, used at startup to check that the servers sync every write."
        ),
        optional(
            "cluster-log-system-password", .text, none: "none", \.cluster.systemPassword, .cluster,
            "Password of the NATS system account user."),
        optional(
            "cluster-log-system-credentials", .path, none: "none", \.cluster.systemCredentials, .cluster,
            "Credentials file or NKey seed file of the NATS system account user."),
        boolean(
            "cluster-log-tls", \.cluster.logTLS, .cluster,
            "Requires TLS for connections to the NATS servers."),
        optional(
            "cluster-log-authority", .path, none: "none", \.cluster.logAuthority, .cluster,
            "PEM file with the root CAs of the NATS servers' certificates. Defaults to the system trust store."),
        optional(
            "cluster-log-certificate", .path, none: "none", \.cluster.logCertificate, .node,
            "PEM file with this node's client certificate, if the NATS servers require one."),
        optional(
            "cluster-log-certificate-key", .path, none: "none", \.cluster.logCertificateKey, .node,
            "PEM file with the private key for cluster-log-certificate."),
        address(
            "cluster-listen", \.cluster.listen, values: "off, or host:port", .node,
            "Listen address for requests from other nodes."),
        announcement(
            "cluster-announce", \.cluster.announce,
            "Host name or address advertised to other nodes, if it differs from the listen address (such as 0.0.0.0 or [::]). The port defaults to the one in cluster-listen."
        ),
        optional(
            "cluster-certificate", .path, none: "off", \.cluster.certificate, .node,
            "PEM file with this node's certificate for connections between nodes."),
        optional(
            "cluster-certificate-key", .path, none: "off", \.cluster.key, .node,
            "PEM file with the private key for cluster-certificate."),
        optional(
            "cluster-authority", .path, none: "off", \.cluster.authority, .cluster,
            "PEM file with the root CA that signs this cluster's node certificates. It must not sign anything else."),
        boolean(
            "cluster-cleartext", \.cluster.isCleartext, .cluster,
            "Allows nodes on one machine to connect without certificates. Only loopback addresses are accepted."),
        number(
            "cluster-log-groups", \.cluster.logGroups, 1...64, .cluster,
            "Number of streams that the log is partitioned into. Fixed when the cluster is created."),
        number(
            "cluster-log-bytes", \.cluster.logBytesMax, (1 << 20)...(1 << 44), unit: .bytes, .cluster,
            "Size of each log stream, reserved on every NATS server. The disk needs more than twice this space. A nearly full stream rejects writes until it is truncated."
        ),
        number(
            "cluster-events-bytes", \.cluster.eventBytesMax, 0...(1 << 44), unit: .bytes, .cluster,
            "Size of the NATS event stream for your own consumers. Drops the oldest events when full. 0 disables it."),
        toggle(
            "cluster-events-levels", \.cluster.publishesLevelEvents, .cluster,
            "Adds the events of levels and standings to the NATS event stream."),
        Setting(
            key: "cluster-log-keep", kind: .duration, values: "0 to 365d: a number and s, m, h or d",
            defaultText: "24h", scope: .cluster,
            meaning:
                "Retention of log records that two nodes have already checkpointed. A stream that is three quarters full is truncated earlier."
        ) { text, settings in
            guard let seconds = seconds(text), 0...(365 * 86_400) ~= seconds else {
                return "is not a duration of at most 365d, such as 90s, 30m, 24h or 7d"
            }
            settings.cluster.logKeepSeconds = seconds
            return nil
        },
        boolean(
            "cluster-log-create", \.cluster.createsLog, .node,
            "Creates missing streams. Use it only for a cluster's first start: later, it would hide data loss."),
        boolean(
            "cluster-log-create-once", \.cluster.createsLogOnce, .node,
            "Creates missing streams, but only if this data directory has never been used with a log."),
        address(
            "cluster-gossip", \.cluster.gossip, freePort: true, values: "off, or host:port", .node,
            "Listen address for gossip (UDP) from other nodes."),
        announcement(
            "cluster-gossip-announce", \.cluster.gossipAnnounce,
            "Advertised gossip address. Defaults to the host in cluster-announce and the port in cluster-gossip."),
        list(
            "cluster-seeds", of: "address:port", \.cluster.seeds, values: "none, or host:port separated by commas",
            .node,
            "Two or three stable nodes through which this node discovers the cluster. A host name expands to all its addresses and is resolved every two seconds."
        ) { address($0) },
        optional(
            "cluster-keys", .path, none: "off", \.cluster.keyFile, .cluster,
            "File with the gossip encryption keys, one per line: a number, a space and 64 hexadecimal digits. The first key encrypts outgoing messages."
        ),
        Setting(
            key: "cluster-zone", kind: .text, values: "up to 64 bytes", defaultText: "none", scope: .node,
            meaning:
                "Failure domain of this node, such as a rack or a data center. Where possible, a shard's followers are placed outside its owner's zone."
        ) { text, settings in
            settings.cluster.zone = text == "none" ? "" : text
            return text.utf8.count > 64 ? "is too long" : nil
        },
        Setting(
            key: "cluster-pool", kind: .text, values: "none, or 1 to 32 letters, digits, - and _", defaultText: "none",
            scope: .node,
            meaning:
                "Pool of dedicated nodes that this node belongs to. It then holds only the shards of tenants that were moved to this pool."
        ) { text, settings in
            settings.cluster.pool = text == "none" ? "" : text
            return isClusterName(text) ? nil : "is not the name of a pool: 1 to 32 letters, digits, - and _"
        },
        number(
            "cluster-weight", \.cluster.weight, 0...1_000_000, .node,
            "This node's relative share of the shards. With 0, it takes no shards while other nodes are up."),
        optional(
            "region", .text, none: "off", \.cluster.region, .cluster,
            "Name of this cluster's region in regions-file. Leave it off if you have a single region."),
        optional(
            "regions-file", .path, none: "off", \.cluster.regionsFile, .cluster,
            "File that lists the regions and the leaderboards' home regions. Must be identical in all regions. Reloaded when it changes."
        ),
        address(
            "region-listen", \.cluster.regionListen, values: "off, or host:port", .node,
            "Listen address for requests from other regions, if this node is a regional gateway."),
        Setting(
            key: "region-mirrors", kind: .list, values: "none, or names of regions separated by commas",
            defaultText: "none", scope: .cluster,
            meaning:
                "Other regions whose logs are mirrored here. This node keeps their data in memory to serve stale reads."
        ) { text, settings in
            settings.cluster.regionMirrors =
                text == "none" ? [] : text.split(separator: ",").map { String($0.filter { $0 != " " }) }
            return nil
        },
        number(
            "cluster-followers", \.cluster.followers, 0...16, .cluster,
            "Number of nodes, in addition to the owner, that keep each shard in memory for failover."),
        number(
            "cluster-hot-reads", \.cluster.hotReads, 0...100_000_000, .node,
            "Reads per second at which this node replicates another node's shard and serves the reads locally, with no loss of freshness. 0 disables this."
        ),
        number(
            "cluster-lease-milliseconds", \.cluster.leaseMilliseconds, 500...60_000, unit: .milliseconds, .cluster,
            "How long a shard's owner can serve reads after its last append. Failover takes slightly longer."
        ),
    ]

    /// The name becomes a part of the log's subjects and streams.
    private static func isClusterName(_ text: String) -> Bool {
        1...32 ~= text.utf8.count && text.wholeMatch(of: /[A-Za-z0-9_-]+/) != nil
    }
}
