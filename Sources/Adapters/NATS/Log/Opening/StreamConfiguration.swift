internal import Formats
internal import Leaderboards
internal import NIOCore

/// The required configuration of a log group's stream, by the field names of JetStream's JSON.
///
/// The stream is compared with it at every opening. Fields that aren't listed here must be missing or empty, which
/// includes those of newer servers.
struct StreamConfiguration {
    private let options: StreamLogOptions

    init(_ options: StreamLogOptions) { self.options = options }

    /// Without placement, which the operator may choose.
    var fields: [String: JSONValue] {
        guard let originDomain = options.originDomain else { return originFields }
        var fields = originFields
        // A mirror has its origin's subjects and doesn't check for duplicates.
        fields["subjects"] = nil
        fields["duplicate_window"] = nil
        // Sorted by name, like the members that it is compared with.
        fields["mirror"] = [
            "external": ["api": .string("$JS.\(originDomain).API"), "deliver": .string("")],
            "name": .string(options.group.stream),
        ]
        return fields
    }

    private var originFields: [String: JSONValue] {
        [
            "name": .string(options.group.stream),
            "subjects": .strings([options.group.subjects]),
            "storage": .string("file"),
            "num_replicas": .integer(options.replicas.rawValue),
            // Records must disappear by truncation only: an emptied subject would accept an append that expects to be
            // the first.
            "retention": .string("limits"),
            "max_age": .integer(0),
            "max_msgs": .integer(-1),
            "max_msgs_per_subject": .integer(-1),
            "max_consumers": .integer(-1),
            // A full stream refuses new records instead of dropping old ones.
            "discard": .string("new"),
            "max_bytes": .integer(options.byteCountMax),
            "max_msg_size": .integer(1 << 20),
            "deny_delete": .boolean(true),
            "deny_purge": .boolean(false),
            "allow_direct": .boolean(true),
            "mirror_direct": .boolean(false),
            "duplicate_window": .integer(Int(options.duplicateWindow / .nanoseconds(1))),
            "compression": .string("none"),
        ]
    }

    /// Fields that the operator may choose or that servers add.
    private static let ignored: Set<String> = ["placement", "metadata", "description"]

    var request: ByteBuffer {
        var fields = fields
        let settings = options.commonSettings
        if !settings.isEmpty { fields["metadata"] = JSONValue(fields: settings.mapValues { .string(String($0)) }) }
        return JetStreamAPI.encode(fields: fields)
    }

    /// Throws unless the stream in this reply of JetStream has the required configuration.
    func check(_ payload: ByteBuffer) throws(StreamLogOpenError) {
        guard let found = JetStreamAPI.configuration(in: payload) else {
            throw .failed("the stream's configuration can't be read")
        }
        if case .integer(let count)? = found["num_replicas"], count != options.replicas.rawValue {
            throw .replicas(found: Int(count), wanted: options.replicas.rawValue)
        }
        if let first = disagreements(with: found).first { throw .failed(first) }
        let drift = drift(of: found)
        if !drift.isEmpty { throw .drift(drift) }
    }

    /// The common settings with which the stream was created, as far as they differ.
    func disagreements(with found: [String: JSONValue]) -> [String] {
        options.commonSettings.sorted { $0.key < $1.key }.compactMap { name, value in
            guard case .string(let first)? = found["metadata"]?[name], first != String(value) else { return nil }
            return "it was created with \(name) \(first), and this node has \(value)"
        }
    }

    /// The differences of `found`, ordered by name, such as `max_age is 60 instead of 0`.
    func drift(of found: [String: JSONValue]) -> [String] {
        let fields = fields
        return Set(fields.keys).union(found.keys).subtracting(Self.ignored).sorted().compactMap { name in
            let value = found[name]
            // The size in the options is for a new stream. An existing one may have been resized.
            if name == "max_bytes", case .integer(1...)? = value { return nil }
            if let wanted = fields[name] {
                return value == wanted || (value == nil && wanted.isDefault)
                    ? nil : "\(name) is \(value?.description ?? "missing") instead of \(wanted)"
            }
            return value?.isDefault ?? true ? nil : "\(name) is \(value!) but must not be set"
        }
    }
}

extension JSONValue {
    init(fields: [String: JSONValue]) { self = .object(fields.map { Member($0.key, $0.value) }) }

    /// Empty unless this is an object.
    var fields: [String: JSONValue] {
        guard case .object(let members) = self else { return [:] }
        return members.reduce(into: [:]) { $0[$1.name] = $1.value }
    }

    /// A server may write such a value or leave it out.
    fileprivate var isDefault: Bool {
        switch self {
        case .null, .boolean(false), .integer(0), .string(""), .array([]): true
        case .object(let members): members.allSatisfy(\.value.isDefault)
        default: false
        }
    }
}
