internal import Formats
package import Leaderboards
internal import NIOCore
package import StoragePorts

extension StreamLog: MirroredLog {
    package func mirrorState() async throws(PromotionProblem) -> MirrorState {
        let own = try await stream(in: nil)
        guard let own, let state = own.info.state else { throw PromotionProblem("\(group.stream) doesn't answer") }
        guard own.hasLeader else { throw PromotionProblem("\(group.stream) has no leader at the moment") }
        var found = MirrorState(name: group.stream, isMirror: own.mirroredAPI != nil, last: state.last_seq)
        found.note = PromotionNote(metadata: own.metadata)
        guard found.isMirror else { return found }
        guard let domain = options.originDomain, own.mirroredAPI == "$JS.\(domain).API" else {
            throw PromotionProblem(
                "\(group.stream) mirrors \(own.mirroredAPI ?? ""), which isn't the origin in the configured regions")
        }
        if let mirror = own.info.mirror, let active = mirror.active, active >= 0, mirror.lag ?? 1 == 0 {
            found.completeFor = .nanoseconds(active)
        }
        found.origin = try await origin(in: domain)
        return found
    }

    /// The origin's state. Nil if nobody answers, after several attempts. An origin that answers without a leader isn't
    /// lost, so that throws.
    private func origin(in domain: String) async throws(PromotionProblem) -> MirrorState.Origin? {
        for _ in 0..<Self.originAttempts {
            guard let origin = try await stream(in: domain) else { continue }
            guard let state = origin.info.state, origin.hasLeader else {
                throw PromotionProblem("the origin of \(group.stream) has no leader at the moment")
            }
            return MirrorState.Origin(last: state.last_seq, isSealed: origin.isSealed)
        }
        return nil
    }

    private static let originAttempts = 3

    package func sealOrigin() async throws(PromotionProblem) {
        guard let domain = options.originDomain, var origin = try await stream(in: domain), origin.hasLeader else {
            throw PromotionProblem("the origin of \(group.stream) can't be reached")
        }
        if origin.isSealed { return }
        origin.config["sealed"] = .boolean(true)
        try await update(origin.config, in: domain)
    }

    package func keep(_ note: PromotionNote) async throws(PromotionProblem) {
        guard var own = try await stream(in: nil), own.info.state != nil, own.hasLeader else {
            throw PromotionProblem("\(group.stream) doesn't answer")
        }
        own.config["metadata"] = JSONValue(fields: own.metadata.merging(note.metadata) { $1 }.mapValues { .string($0) })
        try await update(own.config, in: nil)
    }

    package func takeOver() async throws(PromotionProblem) {
        guard let own = try await stream(in: nil), let state = own.info.state, own.hasLeader else {
            throw PromotionProblem("\(group.stream) doesn't answer")
        }
        guard own.mirroredAPI != nil else { return }
        if let note = PromotionNote(metadata: own.metadata), state.last_seq < note.last {
            throw PromotionProblem(
                "\(group.stream) ends at \(state.last_seq), but had already reached \(note.last)")
        }
        var config = own.config
        config["mirror"] = nil
        var usual = options
        usual.originDomain = nil
        let fields = StreamConfiguration(usual).fields
        for name in ["subjects", "duplicate_window"] { config[name] = fields[name] }
        try await update(config, in: nil)
    }

    package func tails() async throws(PromotionProblem) -> [ShardID: LogTail] {
        var tails: [ShardID: LogTail] = [:]
        for shard in (await reader.lastPositions() ?? [:]).keys {
            do throws(ReadError) { tails[shard] = try await tail(of: shard) } catch {
                throw PromotionProblem("shard \(shard) of \(group.stream): \(error)")
            }
        }
        return tails
    }

    // MARK: Streams

    /// The stream with the log's name in a domain. Nil if nobody answers.
    private func stream(in domain: String?) async throws(PromotionProblem) -> PromotedStream? {
        let outcome = await replicas.main.request(
            Request(subject: Self.api(domain) + "STREAM.INFO." + group.stream, timeout: .seconds(2)))
        guard case .reply(let message) = outcome else { return nil }
        guard let found = JetStreamAPI.decode(JetStreamAPI.StreamInfo.self, message.payload) else {
            throw PromotionProblem("\(group.stream): the server's answer can't be decoded")
        }
        if let error = found.error {
            throw PromotionProblem("\(group.stream)\(domain.map { " in domain \($0)" } ?? ""): \(error.text)")
        }
        guard let config = JetStreamAPI.configuration(in: message.payload) else {
            throw PromotionProblem("the configuration of \(group.stream) can't be read")
        }
        return PromotedStream(info: found, config: config)
    }

    private func update(_ config: [String: JSONValue], in domain: String?) async throws(PromotionProblem) {
        let outcome = await replicas.main.request(
            Request(
                subject: Self.api(domain) + "STREAM.UPDATE." + group.stream,
                payload: JetStreamAPI.encode(fields: config),
                timeout: .seconds(10)))
        guard let reply = outcome.decoded(as: JetStreamAPI.ChangeReply.self) else {
            throw PromotionProblem(
                "\(group.stream): no answer to a change, which may or may not have been made: \(outcome.failureText)")
        }
        if let error = reply.error { throw PromotionProblem("\(group.stream) can't be changed: \(error.text)") }
    }

    private static func api(_ domain: String?) -> String { domain.map { "$JS.\($0).API." } ?? "$JS.API." }
}

/// A stream with its whole configuration, which has to be sent back with every change.
private struct PromotedStream {
    let info: JetStreamAPI.StreamInfo
    var config: [String: JSONValue]

    /// If the server that answered knows no leader, its answer may be outdated. A single server reports no cluster.
    var hasLeader: Bool { info.cluster == nil || info.cluster?.leader != nil }

    var isSealed: Bool { config["sealed"] == .boolean(true) }

    /// Nil if the stream isn't a mirror.
    var mirroredAPI: String? {
        guard let mirror = config["mirror"], mirror.kind == .object else { return nil }
        return if case .string(let api)? = mirror["external"]?["api"] { api } else { "" }
    }

    var metadata: [String: String] {
        (config["metadata"]?.fields ?? [:]).compactMapValues { if case .string(let text) = $0 { text } else { nil } }
    }
}

// Fields of the stream's metadata, all text:
//
//   laurel-promotion-fenced   true or false
//   laurel-promotion-last     the position of the mirror's last record
//   laurel-promotion-window   the time whose records are lost, in milliseconds; empty if unknown
//   laurel-promotion-at       time of the promotion, RFC 3339
extension PromotionNote {
    private static let prefix = "laurel-promotion-"

    /// Nil if the metadata has no valid note.
    init?(metadata: [String: String]) {
        func field(_ name: String) -> String? { metadata[Self.prefix + name] }
        guard let fenced = field("fenced").flatMap(Bool.init), let last = field("last").flatMap({ UInt64($0) }),
            let at = field("at").flatMap({ Timestamp(rfc3339: $0) })
        else { return nil }
        self.init(
            isFenced: fenced, last: last,
            lossWindow: field("window").flatMap { Int64($0) }.map { .milliseconds($0) }, at: at)
    }

    /// All fields, so that nothing remains of an older note.
    var metadata: [String: String] {
        let window = lossWindow.map { duration in
            let (seconds, attoseconds) = duration.components
            // Rounded up: never report less than what is lost.
            return String(seconds * 1000 + (attoseconds + 999_999_999_999_999) / 1_000_000_000_000_000)
        }
        let fields = ["fenced": "\(isFenced)", "last": "\(last)", "at": "\(at)", "window": window ?? ""]
        return Dictionary(uniqueKeysWithValues: fields.map { (Self.prefix + $0.key, $0.value) })
    }
}
