import HostProcess
package import NATS

/// How a node and the log's servers authenticate each other.
package struct LogAccess {
    package let client: ClientOptions
    package let inspection: StreamLogOptions.Inspection

    package init(_ cluster: ClusterSettings) throws {
        var client = ClientOptions(servers: cluster.logServers)
        client.authentication = try Self.authentication(cluster)
        if cluster.logTLS {
            client.tls = TLSSettings(
                authorities: cluster.logAuthority, certificate: cluster.logCertificate, key: cluster.logCertificateKey)
        }
        self.client = client
        inspection = try Self.inspection(cluster)
    }

    /// The options of each log group.
    ///
    /// - Parameter shardCount: the number with which the cluster began; nil for a mirror
    package func groups(_ cluster: ClusterSettings, name: String, shardCount: Int?) throws -> [StreamLogOptions] {
        try (0..<cluster.logGroups).map { number in
            guard let group = LogGroup(cluster: name, number: number, count: cluster.logGroups) else {
                throw StartError("cluster: '\(name)' is not the name of a cluster")
            }
            var options = StreamLogOptions(group: group, client: client, inspection: inspection)
            options.createsStream = cluster.createsLog
            options.byteCountMax = cluster.logBytesMax
            if let shardCount {
                options.commonSettings = ["shards": shardCount, "cluster-log-groups": cluster.logGroups]
            }
            return options
        }
    }

    private static func authentication(_ cluster: ClusterSettings) throws -> Authentication {
        if let user = cluster.logUser { return .password(user: user, password: cluster.logPassword ?? "") }
        if let token = cluster.logToken { return .token(token) }
        if let path = cluster.logCredentials { return try credentials("cluster-log-credentials", path) }
        return .none
    }

    private static func inspection(_ cluster: ClusterSettings) throws -> StreamLogOptions.Inspection {
        if let user = cluster.systemUser {
            return .systemAccount(.password(user: user, password: cluster.systemPassword ?? ""))
        }
        if let path = cluster.systemCredentials {
            return .systemAccount(try credentials("cluster-log-system-credentials", path))
        }
        return .ownAccount
    }

    /// Reads a NATS credentials file, or one with only the seed of an nkey.
    private static func credentials(_ key: String, _ path: String) throws -> Authentication {
        let text: String
        do { text = try TextFile.read(path) } catch { throw StartError("\(key): \(error)") }
        do throws(CredentialsError) {
            let seed = text.filter { !$0.isWhitespace }
            return seed.hasPrefix("S") ? .nkey(try NKey(seed: seed)) : try Authentication(credentials: text)
        } catch {
            throw StartError("\(key): \(path) \(error)")
        }
    }
}
