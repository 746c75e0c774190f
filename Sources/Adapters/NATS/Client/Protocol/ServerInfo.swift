internal import Foundation
internal import NIOCore

/// The parts of a server's INFO that the client needs.
package struct ServerInfo: Hashable, Sendable {
    package var serverName = ""
    package var version = ""
    /// Size limit for a message with its headers.
    package var payloadByteCountMax = 1 << 20
    package var hasHeaders = false
    package var hasJetStream = false
    package var requiresTLS = false
    package var offersTLS = false
    /// The challenge to sign with an nkey.
    package var nonce: String?
    /// Other servers of its cluster, `host:port`.
    package var connectAddresses: [String] = []
    /// The server is shutting down and will close its connections.
    package var isLeaving = false
}

extension ServerInfo {
    private struct Wire: Decodable {
        var server_name: String?
        var version: String?
        var max_payload: Int?
        var headers: Bool?
        var jetstream: Bool?
        var tls_required: Bool?
        var tls_available: Bool?
        var nonce: String?
        var connect_urls: [String]?
        var ldm: Bool?
    }

    init?(json: ByteBuffer) {
        guard let wire = try? JSONDecoder().decode(Wire.self, from: Data(json.readableBytesView)),
            let version = wire.version, wire.max_payload ?? 1 > 0
        else { return nil }
        serverName = wire.server_name ?? ""
        self.version = version
        payloadByteCountMax = wire.max_payload ?? payloadByteCountMax
        hasHeaders = wire.headers ?? false
        hasJetStream = wire.jetstream ?? false
        requiresTLS = wire.tls_required ?? false
        offersTLS = requiresTLS || wire.tls_available ?? false
        nonce = wire.nonce
        connectAddresses = wire.connect_urls ?? []
        isLeaving = wire.ldm ?? false
    }
}

/// The parameters of CONNECT.
struct ConnectOptions: Encodable {
    var verbose = false
    var pedantic = false
    // 1 asks for a new INFO whenever the cluster changes.
    var `protocol` = 1
    var headers = true
    var no_responders = true
    // Don't deliver the client's own messages to its own subscriptions.
    var echo = false
    var lang = "swift"
    var version = "1"
    var name: String
    var tls_required: Bool
    var user: String?
    var pass: String?
    var auth_token: String?
    var jwt: String?
    var nkey: String?
    var sig: String?

    var json: ByteBuffer {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        // Strings and Booleans always encode.
        return ByteBuffer(bytes: try! encoder.encode(self))
    }
}
