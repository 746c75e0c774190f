package import HostProcess

extension Settings {
    /// Applies an admin address that was given as a URL.
    ///
    /// https:// turns `admin-tls` on, unless that is set too. A URL in the environment may be meant for the command laurel and
    /// lead to another node: if this one can't listen there, it runs without an admin API.
    mutating func applyAdminURL() {
        guard let isAdminURLSecure, let address = listening("admin", admin) else { return }
        if address.source == "LAUREL_ADMIN" {
            let needsCertificate = isAdminURLSecure && tlsCertificate == nil
            if let obstacle = needsCertificate ? "https:// needs a tls-certificate." : address.obstacle {
                admin = nil
                cautions.append(
                    ("LAUREL_ADMIN is taken for another node's address, and this node has no admin API.", obstacle))
                return
            }
        }
        if isAdminURLSecure, sources["admin-tls"] == nil { isAdminSecure = true }
    }

    /// All addresses that a node with these settings listens on.
    package var listeningAddresses: [ListeningAddress] {
        var addresses = [
            listening("http", (httpHost, httpPort)), listening("redis", redis), listening("admin", admin),
            listening("dashboard", dashboard), listening("telemetry", telemetry), listening("redis-local", redisLocal),
        ]
        if self.cluster.name != nil {
            addresses += [
                listening("cluster-listen", cluster.listen), listening("region-listen", cluster.regionListen),
                listening("cluster-gossip", cluster.gossip, .datagrams),
            ]
        }
        return addresses.compactMap(\.self)
    }

    private func listening(
        _ key: String, _ address: Address?, _ transport: ListeningAddress.Transport = .stream
    ) -> ListeningAddress? {
        address.map {
            ListeningAddress(key, source: sources[key], host: $0.host, port: $0.port, transport: transport)
        }
    }
}
