package import NATS

/// The settings of a node that shares its shards with others.
package struct ClusterSettings: Sendable {
    /// Nil on a standalone node.
    package var name: String?
    package var logServers: [ServerAddress] = []
    package var logUser: String?
    package var logPassword: String?
    package var logToken: String?
    package var logCredentials: String?
    package var systemUser: String?
    package var systemPassword: String?
    package var systemCredentials: String?
    package var logTLS = false
    package var logAuthority: String?
    package var logCertificate: String?
    package var logCertificateKey: String?
    package var logGroups = 3
    package var createsLog = false
    package var createsLogOnce = false
    package var logBytesMax = 8 << 30
    package var logKeepSeconds = 86_400
    /// Size of the stream of events for other programs. 0: there is none.
    package var eventBytesMax = 0
    package var publishesLevelEvents = false
    package var gossip: Settings.Address?
    package var seeds: [Settings.Address] = []
    package var keyFile: String?
    package var zone = ""
    package var pool = ""
    package var weight = 100
    package var followers = 2
    package var hotReads = 2000
    package var leaseMilliseconds = 800
    package var listen: Settings.Address?
    package var announce: Settings.Announcement?
    package var gossipAnnounce: Settings.Announcement?
    package var region: String?
    package var regionsFile: String?
    package var regionListen: Settings.Address?
    package var regionMirrors: [String] = []
    /// Paths of the files by which nodes authenticate each other: all three, or none.
    package var certificate: String?
    package var key: String?
    package var authority: String?
    /// Whether nodes of one machine connect without certificates.
    package var isCleartext = false
}

extension ClusterSettings {
    /// Contradictions between the settings for the log's servers.
    var logAccessProblems: [String] {
        var problems: [String] = []
        if [logUser, logToken, logCredentials].compactMap({ $0 }).count > 1 {
            problems.append("cluster-log-user, cluster-log-token, cluster-log-credentials: set only one of them")
        }
        if systemUser != nil, systemCredentials != nil {
            problems.append("cluster-log-system-user, cluster-log-system-credentials: set only one of them")
        }
        if (logCertificate == nil) != (logCertificateKey == nil) {
            problems.append("cluster-log-certificate, cluster-log-certificate-key: set both, or neither")
        }
        if !logTLS, logAuthority != nil || logCertificate != nil {
            problems.append("cluster-log-tls: must be true for certificates to be used")
        }
        return problems
    }
}

extension Settings {
    /// Contradictions between settings that are valid one by one.
    var clusterProblems: [String] {
        guard cluster.name != nil else {
            return cluster.region == nil ? [] : ["region: a region is a cluster, so cluster must be set"]
        }
        var problems = cluster.logAccessProblems
        if cluster.logServers.isEmpty { problems.append("cluster-log: is required in a cluster") }
        if cluster.gossip == nil { problems.append("cluster-gossip: is required in a cluster") }
        if cluster.keyFile == nil { problems.append("cluster-keys: is required in a cluster, to encrypt gossip") }
        if cluster.listen == nil { problems.append("cluster-listen: is required in a cluster") }
        if (cluster.region == nil) != (cluster.regionsFile == nil) {
            problems.append("region, regions-file: set both, or neither")
        }
        if cluster.regionListen != nil, cluster.region == nil {
            problems.append("region-listen: needs region and regions-file")
        }
        if !cluster.regionMirrors.isEmpty, cluster.region == nil {
            problems.append("region-mirrors: needs region and regions-file")
        }
        let files = [cluster.certificate, cluster.key, cluster.authority].compactMap { $0 }
        if files.count != (cluster.isCleartext ? 0 : 3) {
            problems.append(
                "cluster-certificate, cluster-certificate-key, cluster-authority: set all three, or cluster-cleartext: true if all nodes run on one machine"
            )
        }
        if durability == .relaxed { problems.append("durability: must be durable in a cluster") }
        return problems
    }
}
