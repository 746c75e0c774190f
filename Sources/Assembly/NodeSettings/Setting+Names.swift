import Foundation
import HostProcess

/// The name of a node, and the addresses by which others reach it.
extension Setting {
    static let names: [Setting] = [
        Setting(
            key: "node-name", kind: .text, values: "1 to 64 of A-Z a-z 0-9 _ . -", defaultText: "the host's name",
            scope: .node, meaning: "Name of this node in log messages and the admin API."
        ) { text, settings in
            guard NodeName.isValid(text) else { return "is not 1 to 64 of A-Z a-z 0-9 _ . -" }
            settings.nodeName = text
            return nil
        },
        Setting(
            key: "public-url", kind: .url, values: "off, http://… or https://…", defaultText: "off", scope: .node,
            meaning: "External URL of the HTTP API, if it differs from the listen address, as it does behind a proxy."
        ) { text, settings in
            settings.publicURL = text == "off" ? nil : publicURL(text)
            return text == "off" || settings.publicURL != nil
                ? nil : "is neither off nor a URL like https://scores.example.com, without a question mark or a #"
        },
        announcement(
            "redis-announce", \.redisAnnounce,
            "Address that this cluster node advertises to Redis clients, if it differs from the listen address. The port defaults to the one in redis."
        ),
    ]

    /// An address under which a node is reached.
    static func announcement(_ key: String, _ place: Place<Settings.Announcement?>, _ meaning: String) -> Setting {
        Setting(
            key: key, kind: .address, values: "off, host, or host:port", defaultText: "off", scope: .node,
            meaning: meaning
        ) { text, settings in
            settings[keyPath: place] = text == "off" ? nil : announced(text)
            return text == "off" || settings[keyPath: place] != nil
                ? nil : "is neither off, host nor host:port, with an IPv6 address in brackets"
        }
    }

    /// Nil if the text isn't a URL for clients. Trailing slashes are removed, so that paths can be appended.
    static func publicURL(_ text: String) -> String? {
        guard let url = URLComponents(string: text), ["http", "https"].contains(url.scheme?.lowercased()),
            let host = url.host, !host.isEmpty, url.port.map({ 1...65_535 ~= $0 }) ?? true,
            url.user == nil, url.password == nil, url.query == nil, url.fragment == nil
        else { return nil }
        return text.replacing(#//+$/#, with: "")
    }

    /// Clients can't connect to port 0, so it isn't accepted.
    private static func announced(_ text: String) -> Settings.Announcement? {
        if let (host, port) = address(text), text.hasPrefix("[") || !host.contains(":") {
            return port > 0 && isHost(host) ? (host, port) : nil
        }
        if text.hasPrefix("["), text.hasSuffix("]") {
            let host = String(text.dropFirst().dropLast())
            return host.contains(":") && isHost(host) ? (host, nil) : nil
        }
        return !text.contains(":") && isHost(text) ? (text, nil) : nil
    }

    /// Whether the text has the form of a host name or an address. It isn't looked up.
    private static func isHost(_ text: String) -> Bool {
        !text.isEmpty && text.utf8.allSatisfy { 0x21...0x7E ~= $0 && !"/[]@,\"'".utf8.contains($0) }
    }
}

extension Settings {
    /// Address announced to Redis clients: `redis-announce`, or where this node listens. A node that listens on all addresses
    /// announces the name that the other nodes use. Nil if the Redis protocol is off.
    package var announcedRedis: Address? {
        guard let redis else { return nil }
        if let redisAnnounce { return (redisAnnounce.host, redisAnnounce.port ?? redis.port) }
        let listensOnAll = ["0.0.0.0", "::", "*"].contains(redis.host)
        return (listensOnAll ? cluster.announced?.host ?? redis.host : redis.host, redis.port)
    }
}

extension ClusterSettings {
    /// Where other nodes call this one.
    package var announced: Settings.Address? {
        listen.map { (announce?.host ?? $0.host, announce?.port ?? $0.port) }
    }

    /// Where they send datagrams. Nil if that is where it listens.
    package var announcedGossip: Settings.Address? {
        guard let gossip, let host = gossipAnnounce?.host ?? announce?.host else { return nil }
        return (host, gossipAnnounce?.port ?? gossip.port)
    }
}
