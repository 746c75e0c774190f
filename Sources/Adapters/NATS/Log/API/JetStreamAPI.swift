internal import Formats
internal import Foundation
internal import NIOCore

/// Requests and replies of JetStream's API, in JSON. The names are those of the API.
enum JetStreamAPI {
    static let create = "$JS.API.STREAM.CREATE."
    static let info = "$JS.API.STREAM.INFO."
    static let purge = "$JS.API.STREAM.PURGE."
    static let stepDown = "$JS.API.STREAM.LEADER.STEPDOWN."
    static let consumers = "$JS.API.CONSUMER.LIST."
    static let deleteConsumer = "$JS.API.CONSUMER.DELETE."
    static let get = "$JS.API.STREAM.MSG.GET."
    static let directGet = "$JS.API.DIRECT.GET."
    static let serverVariables = "$SYS.REQ.SERVER.PING.VARZ"

    struct Problem: Decodable, Hashable, Error {
        var code: Int
        var err_code: Int?
        var description: String?

        static let streamNotFound = 10059
        static let messageNotFound = 10037
        static let consumerNotFound = 10014
        static let wrongLastSequence = 10071

        var text: String { "\(description ?? "no description") (\(err_code ?? code))" }
    }

    struct PublishReply: Decodable {
        var error: Problem?
        var seq: UInt64?
        var duplicate: Bool?
    }

    struct StreamInfo: Decodable {
        struct State: Decodable {
            var messages: UInt64
            var bytes: UInt64
            var first_seq: UInt64
            var last_seq: UInt64
            /// The number of messages, for the subjects that the request asked about.
            var subjects: [String: Int]?
        }
        struct Config: Decodable {
            var max_bytes: Int64?
        }
        struct Peer: Decodable {
            var name: String
            var offline: Bool?
            /// Nanoseconds since the leader last heard from it; 0 if never.
            var active: Int64?
            var current: Bool?
            /// Committed Raft entries that it hasn't stored yet.
            var lag: UInt64?
        }
        struct Cluster: Decodable {
            var leader: String?
            var replicas: [Peer]?
        }
        struct Mirror: Decodable {
            /// Number of records that it has yet to copy.
            var lag: UInt64?
            /// Nanoseconds since it last heard from its origin; -1 if never.
            var active: Int64?
        }
        var error: Problem?
        var state: State?
        var cluster: Cluster?
        var config: Config?
        var mirror: Mirror?
    }

    struct ChangeReply: Decodable {
        var error: Problem?
        var success: Bool?
    }

    struct PurgeRequest: Encodable {
        var filter: String?
        var seq: UInt64
    }

    struct GetRequest {
        var seq: UInt64?
        var last_by_subj: String?
        var next_by_subj: String?
        var batch: Int?
        var max_bytes: Int?
        var multi_last: [String]?
        var up_to_seq: UInt64?

        /// Every poll sends one, so it avoids the cost of `JSONEncoder`.
        var payload: ByteBuffer {
            var members: [JSONValue.Member] = []
            members.reserveCapacity(4)
            func add(_ name: String, _ value: JSONValue) { members.append(JSONValue.Member(name, value)) }
            if let seq { add("seq", .integer(Int64(clamping: seq))) }
            if let last_by_subj { add("last_by_subj", .string(last_by_subj)) }
            if let next_by_subj { add("next_by_subj", .string(next_by_subj)) }
            if let batch { add("batch", .integer(batch)) }
            if let max_bytes { add("max_bytes", .integer(max_bytes)) }
            if let multi_last { add("multi_last", .strings(multi_last)) }
            if let up_to_seq { add("up_to_seq", .integer(Int64(clamping: up_to_seq))) }
            return ByteBuffer(string: JSONValue.object(members).description)
        }
    }

    struct GetReply: Decodable {
        struct Stored: Decodable {
            var subject: String
            var seq: UInt64
            var hdrs: Data?
            var data: Data?
        }
        var error: Problem?
        var message: Stored?
    }

    struct ServerVariables: Decodable {
        struct Server: Decodable {
            var name: String
            var ver: String
        }
        struct Variables: Decodable {
            struct JetStream: Decodable {
                struct Configuration: Decodable { var sync_always: Bool? }
                var config: Configuration?
            }
            var jetstream: JetStream?
        }
        var server: Server
        var data: Variables?

        var report: StartUpGate.Server {
            let syncsAlways = data?.jetstream?.config.map { $0.sync_always ?? false }
            return StartUpGate.Server(name: server.name, version: server.ver, syncsAlways: syncsAlways)
        }
    }

    static func decode<Value: Decodable>(_ type: Value.Type, _ payload: ByteBuffer) -> Value? {
        try? JSONDecoder().decode(type, from: Data(payload.readableBytesView))
    }

    /// The whole configuration in a stream's description. Nested members are sorted by name.
    static func configuration(in payload: ByteBuffer) -> [String: JSONValue]? {
        try? JSONValue(body: Array(buffer: payload))["config"]?.fields
    }

    static func encode(fields: [String: JSONValue]) -> ByteBuffer {
        ByteBuffer(string: JSONValue(fields: fields).description)
    }

    static func encode(_ value: some Encodable) -> ByteBuffer {
        // Requests are made of strings and numbers, which always encode.
        ByteBuffer(bytes: try! JSONEncoder().encode(value))
    }
}

extension RequestOutcome {
    /// Nil without a reply of this form.
    func decoded<Value: Decodable>(as type: Value.Type) -> Value? {
        if case .reply(let message) = self { JetStreamAPI.decode(type, message.payload) } else { nil }
    }
}
