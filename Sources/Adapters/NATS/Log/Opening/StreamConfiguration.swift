internal import Foundation
internal import NIOCore

/// The required configuration of a log group's stream, by the field names of JetStream's JSON.
///
/// The stream is compared with it at every opening. Fields that aren't listed here must be missing or empty, which
/// includes those of newer servers.
struct StreamConfiguration {
    let group: LogGroup
    let replicaCount: Int
    let byteCountMax: Int
    let placementTags: [String]
    let originDomain: String?
    let duplicateWindow: Duration
    let commonSettings: [String: Int]

    init(_ options: StreamLogOptions) {
        group = options.group
        replicaCount = options.replicas.rawValue
        byteCountMax = options.byteCountMax
        placementTags = options.placementTags
        originDomain = options.originDomain
        duplicateWindow = options.duplicateWindow
        commonSettings = options.commonSettings
    }

    /// Without placement: with tags the stream is created where they say, and may be moved later.
    var fields: [String: JSONValue] {
        guard let originDomain else { return originFields }
        var fields = originFields
        // A mirror has its origin's subjects and doesn't check for duplicates.
        fields["subjects"] = nil
        fields["duplicate_window"] = nil
        fields["mirror"] = .object([
            "name": .text(group.stream),
            "external": .object(["api": .text("$JS.\(originDomain).API"), "deliver": .text("")]),
        ])
        return fields
    }

    private var originFields: [String: JSONValue] {
        [
            "name": .text(group.stream),
            "subjects": .list([.text(group.subjects)]),
            "storage": .text("file"),
            "num_replicas": .number(replicaCount),
            // Records must disappear by truncation only: an emptied subject would accept an append that expects to be
            // the first.
            "retention": .text("limits"),
            "max_age": .number(0),
            "max_msgs": .number(-1),
            "max_msgs_per_subject": .number(-1),
            "max_consumers": .number(-1),
            // A full stream refuses new records instead of dropping old ones.
            "discard": .text("new"),
            "max_bytes": .number(byteCountMax),
            "max_msg_size": .number(1 << 20),
            "deny_delete": .truth(true),
            "deny_purge": .truth(false),
            "allow_direct": .truth(true),
            "mirror_direct": .truth(false),
            "duplicate_window": .number(Int(duplicateWindow / .nanoseconds(1))),
            "compression": .text("none"),
        ]
    }

    /// Fields that the operator may choose or that servers add.
    private static let ignored: Set<String> = ["placement", "metadata", "description"]

    var request: ByteBuffer {
        var fields = fields
        if !placementTags.isEmpty { fields["placement"] = .object(["tags": .list(placementTags.map { .text($0) })]) }
        if !commonSettings.isEmpty { fields["metadata"] = .object(commonSettings.mapValues { .text(String($0)) }) }
        return JetStreamAPI.encode(fields)
    }

    /// Throws unless the stream in this reply of JetStream has the required configuration.
    func check(_ payload: ByteBuffer) throws(StreamLogOpenError) {
        struct Reply: Decodable { var config: [String: JSONValue] }
        guard let found = JetStreamAPI.decode(Reply.self, payload)?.config else {
            throw .failed("the stream's configuration can't be read")
        }
        if let count = found["num_replicas"], case .number(let count) = count, count != replicaCount {
            throw .replicas(found: count, wanted: replicaCount)
        }
        if let first = disagreements(with: found).first { throw .failed(first) }
        let drift = drift(of: found)
        if !drift.isEmpty { throw .drift(drift) }
    }

    /// The common settings with which the stream was created, as far as they differ.
    func disagreements(with found: [String: JSONValue]) -> [String] {
        guard case .object(let metadata)? = found["metadata"] else { return [] }
        return commonSettings.sorted { $0.key < $1.key }.compactMap { name, value in
            guard case .text(let first)? = metadata[name], first != String(value) else { return nil }
            return "it was created with \(name) \(first), and this node has \(value)"
        }
    }

    /// The differences of `found`, ordered by name, such as `max_age is 60 instead of 0`.
    func drift(of found: [String: JSONValue]) -> [String] {
        let fields = fields
        return Set(fields.keys).union(found.keys).subtracting(Self.ignored).sorted().compactMap { name in
            let value = found[name]
            if let wanted = fields[name] {
                return value == wanted || (value == nil && wanted.isEmpty)
                    ? nil : "\(name) is \(value?.description ?? "missing") instead of \(wanted)"
            }
            return value.map { $0.isEmpty } ?? true ? nil : "\(name) is \(value!) but must not be set"
        }
    }
}

/// A JSON value that can be compared.
indirect enum JSONValue: Hashable, Codable, CustomStringConvertible {
    case null
    case truth(Bool)
    case number(Int)
    case fraction(Double)
    case text(String)
    case list([JSONValue])
    case object([String: JSONValue])

    init(from decoder: any Decoder) throws {
        let container = try decoder.singleValueContainer()
        if container.decodeNil() {
            self = .null
        } else if let value = try? container.decode(Bool.self) {
            self = .truth(value)
        } else if let value = try? container.decode(Int.self) {
            self = .number(value)
        } else if let value = try? container.decode(Double.self) {
            self = .fraction(value)
        } else if let value = try? container.decode(String.self) {
            self = .text(value)
        } else if let value = try? container.decode([JSONValue].self) {
            self = .list(value)
        } else {
            self = .object(try container.decode([String: JSONValue].self))
        }
    }

    func encode(to encoder: any Encoder) throws {
        var container = encoder.singleValueContainer()
        switch self {
        case .null: try container.encodeNil()
        case .truth(let value): try container.encode(value)
        case .number(let value): try container.encode(value)
        case .fraction(let value): try container.encode(value)
        case .text(let value): try container.encode(value)
        case .list(let value): try container.encode(value)
        case .object(let value): try container.encode(value)
        }
    }

    /// Whether the value is a default, which a server may write or leave out.
    var isEmpty: Bool {
        switch self {
        case .null, .truth(false), .number(0), .text(""): true
        case .list(let values): values.isEmpty
        case .object(let values): values.values.allSatisfy(\.isEmpty)
        case .truth, .number, .fraction, .text: false
        }
    }

    var description: String {
        switch self {
        case .null: "null"
        case .truth(let value): "\(value)"
        case .number(let value): "\(value)"
        case .fraction(let value): "\(value)"
        case .text(let value): "\"\(value)\""
        case .list(let values): "[\(values.map(\.description).joined(separator: ", "))]"
        case .object(let values):
            "{\(values.sorted { $0.key < $1.key }.map { "\($0.key): \($0.value)" }.joined(separator: ", "))}"
        }
    }
}
