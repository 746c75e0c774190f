package import EventHistories
package import Events
internal import Formats
internal import Foundation
internal import Leaderboards
package import Logging
internal import NIOCore
internal import ShardModel
internal import Synchronization

/// Publishes events to a JetStream stream of their own, as CloudEvents in JSON.
///
/// Each project and type has a subject: `lrl.prod.events.default.score.changed`. Events that belong together are one
/// atomic batch, whose last message has the place behind them. A batch names the stream's last message, so of two
/// publishers one fails.
package final class EventStream: EventOutlet {
    private let connection: NATSConnection
    private let name: String
    private let subject: String
    private let byteCountMax: Int
    private let replicaCount: Int
    /// The sequence of the stream's last message. Nil if it must be asked for.
    private let last = Mutex<UInt64?>(nil)
    /// How many bytes may be published before the stream's size is checked again.
    private let uncheckedRoom = Mutex(0)
    private let logger: Logger

    private static let placeHeader = "Laurel-Place"
    /// Only while rare events are ahead of the others.
    private static let rarePlaceHeader = "Laurel-Rare-Place"
    private static let timeout = Duration.seconds(5)

    package init(
        cluster: String, byteCountMax: Int, replicaCount: Int = 3, _ client: ClientOptions, logger: Logger
    ) {
        name = "LRL-\(cluster)-events"
        subject = "lrl.\(cluster).events"
        self.byteCountMax = byteCountMax
        self.replicaCount = replicaCount
        self.logger = logger
        connection = NATSConnection(client, logger: logger)
    }

    package func open() async throws(FeedError) { _ = try await lastSequence() }
    package func close() async { await connection.close() }

    // MARK: Places

    package func place(of project: String) async throws(FeedError) -> OutletPlace? {
        _ = try await lastSequence()
        let request = "{\"last_by_subj\":\"\(subject).\(project).>\"}"
        let reply: JetStreamAPI.GetReply = try await ask("STREAM.MSG.GET.\(name)", request)
        guard let message = reply.message else {
            if reply.error?.err_code == JetStreamAPI.Problem.messageNotFound { return nil }
            throw .unavailable(reply.error?.text ?? "the event stream isn't responding")
        }
        // Only the last message of a batch has it, and batches are stored as a whole.
        let lines = String(decoding: message.hdrs ?? Data(), as: UTF8.self).split(separator: "\r\n")
        func place(in header: String) -> EventPlace? {
            lines.first { $0.hasPrefix("\(header): ") }.flatMap { EventPlace(String($0.dropFirst(header.count + 2))) }
        }
        return place(in: Self.placeHeader).map { OutletPlace($0, rare: place(in: Self.rarePlaceHeader) ?? .start) }
    }

    // MARK: Publishing

    package func publish(
        _ events: [EventDocument], of project: String, upTo place: OutletPlace
    ) async throws(FeedError) -> Bool {
        let sequence = try await lastSequence()
        last.withLock { $0 = nil }
        let payloads = events.map { $0.cloudEvent(of: project) }
        await makeRoom(for: payloads.reduce(0) { $0 + $1.readableBytes + Self.overheadByteCountMax })
        var middle: [Request] = []
        for (index, event) in events.enumerated() {
            let (isFirst, isLast) = (index == 0, index == events.count - 1)
            var headers = MessageHeaders(["Content-Type": "application/cloudevents+json"])
            if isFirst { headers.add("Nats-Expected-Last-Sequence", "\(sequence)") }
            if isLast { headers.add(Self.placeHeader, place.all.description) }
            if isLast, place.rare > place.all { headers.add(Self.rarePlaceHeader, place.rare.description) }
            if events.count > 1 {
                headers.add("Nats-Batch-Id", events[0].id)
                headers.add("Nats-Batch-Sequence", "\(index + 1)")
                if isLast { headers.add("Nats-Batch-Commit", "1") }
            }
            let request = Request(
                subject: "\(subject).\(project).\(event.type.name)", headers: headers,
                payload: payloads[index], replies: isFirst || isLast ? .one : .none,
                timeout: Self.timeout)
            guard isFirst || isLast else {
                middle.append(request)
                continue
            }
            if !middle.isEmpty { await sendTogether(middle) }
            let outcome = await connection.request(request)
            switch outcome {
            case .reply(let message) where message.payload.readableBytes == 0 && !isLast: continue
            case .reply(let message):
                let reply = JetStreamAPI.decode(JetStreamAPI.PublishReply.self, message.payload)
                if let error = reply?.error {
                    if error.err_code == JetStreamAPI.Problem.wrongLastSequence { return false }
                    throw .unavailable("the event stream rejected the events: \(error.text)")
                }
                guard isLast, let sequence = reply?.seq else {
                    throw .unavailable("unexpected response from JetStream")
                }
                last.withLock { $0 = sequence }
            default: throw .unavailable("the event stream: \(outcome.failureText)")
            }
        }
        return true
    }

    /// Sends in one turn of the event loop, since a busy loop makes each turn slow. The outcomes aren't needed: the
    /// server refuses to commit a batch that lacks a message.
    private func sendTogether(_ requests: [Request]) async {
        try? await connection.eventLoop.submit { [connection] in
            for request in requests { connection.send(request, as: connection.makeRequestID()) { _ in } }
        }.get()
    }

    // MARK: Making room

    /// Subject, headers and framing of a stored message.
    private static let overheadByteCountMax = 400

    /// A full stream would drop its oldest events, whatever their type and project. So the largest subjects lose theirs
    /// first. A failure doesn't stop publishing, since the NATS user may lack the right to purge.
    private func makeRoom(for byteCount: Int) async {
        let isDue = uncheckedRoom.withLock { room in
            room -= byteCount
            guard room < 0 else { return false }
            room = byteCountMax / 16
            return true
        }
        guard isDue else { return }
        do throws(FeedError) {
            for _ in 0..<16 {
                let info: JetStreamAPI.StreamInfo = try await ask("STREAM.INFO.\(name)", "")
                guard let used = info.state?.bytes, Int(used) + byteCount > byteCountMax / 8 * 7, try await trim()
                else {
                    return
                }
            }
        } catch {
            logger.warning("can't trim the event stream, so it will drop its oldest events: \(error.reason)")
        }
    }

    /// Removes the oldest quarter of the largest subjects. Returns false if there are none.
    private func trim() async throws(FeedError) -> Bool {
        let info: JetStreamAPI.StreamInfo = try await ask(
            "STREAM.INFO.\(name)", "{\"subjects_filter\":\"\(subject).>\"}")
        // A subject's last message stays, because it may have the project's place.
        var counts = (info.state?.subjects ?? [:]).filter { $0.value > 1 }
        let suffixes = EventType.bulk.map { ".\($0.name)" }
        let bulk = counts.filter { subject, _ in suffixes.contains { subject.hasSuffix($0) } }
        // Otherwise years of rare events would leave no room for scores.
        if bulk.values.reduce(0, +) > counts.values.reduce(0, +) / 8 { counts = bulk }
        guard let largest = counts.values.max() else { return false }
        for (subject, count) in counts.sorted(by: { $0.value > $1.value }).prefix(64) where 2 * count >= largest {
            let request = "{\"filter\":\"\(subject)\",\"keep\":\(count * 3 / 4)}"
            let reply: JetStreamAPI.ChangeReply = try await ask("STREAM.PURGE.\(name)", request)
            if let error = reply.error { throw .unavailable(error.text) }
        }
        return true
    }

    // MARK: The stream

    private func lastSequence() async throws(FeedError) -> UInt64 {
        if let known = last.withLock({ $0 }) { return known }
        let payload = try await reply(to: "STREAM.INFO.\(name)", "")
        var info: JetStreamAPI.StreamInfo = try decoded(payload)
        if info.error?.err_code == JetStreamAPI.Problem.streamNotFound {
            info = try await ask("STREAM.CREATE.\(name)", configuration)
        } else if let size = info.config?.max_bytes, size != Int64(byteCountMax) {
            info = try await ask("STREAM.UPDATE.\(name)", resized(payload))
        }
        guard let state = info.state else {
            throw .unavailable(info.error?.text ?? "the event stream reported no state")
        }
        last.withLock { $0 = state.last_seq }
        return state.last_seq
    }

    /// The oldest events go when the stream is full.
    private var configuration: String {
        let json: JSONValue = [
            "name": .string(name), "subjects": .strings(["\(subject).>"]), "storage": .string("file"),
            "num_replicas": .integer(replicaCount), "retention": .string("limits"), "discard": .string("old"),
            "max_bytes": .integer(byteCountMax), "allow_atomic": .boolean(true), "allow_direct": .boolean(true),
        ]
        return json.description
    }

    /// An update replaces the whole configuration, so it repeats what the operator has set.
    private func resized(_ info: ByteBuffer) throws(FeedError) -> String {
        guard let current = info.withUnsafeReadableBytes({ try? JSONValue($0) })?["config"] else {
            throw .unavailable("can't read the event stream's configuration")
        }
        return current.merged(with: ["max_bytes": .integer(byteCountMax)]).description
    }

    private func ask<Reply: Decodable>(_ call: String, _ request: String) async throws(FeedError) -> Reply {
        try decoded(await reply(to: call, request))
    }

    private func decoded<Reply: Decodable>(_ payload: ByteBuffer) throws(FeedError) -> Reply {
        guard let reply = JetStreamAPI.decode(Reply.self, payload) else {
            throw .unavailable("unexpected response from JetStream")
        }
        return reply
    }

    private func reply(to call: String, _ request: String) async throws(FeedError) -> ByteBuffer {
        let outcome = await connection.request(
            Request(subject: "$JS.API.\(call)", payload: ByteBuffer(string: request), timeout: Self.timeout))
        guard case .reply(let message) = outcome else {
            throw .unavailable("the event stream's servers: \(outcome.failureText)")
        }
        return message.payload
    }
}

extension EventDocument {
    /// In the structured form of CloudEvents 1.0.
    fileprivate func cloudEvent(of project: String) -> ByteBuffer {
        var writer = JSONWriter(capacity: 512)
        writer.object {
            $0.member("specversion", "1.0")
            $0.member("id", id)
            $0.member("source", "/projects/\(project)")
            $0.member("type", type.name)
            $0.member("time", at)
            $0.member("datacontenttype", "application/json")
            $0.name("data")
            $0.data(of: self)
        }
        return ByteBuffer(string: writer.text)
    }
}
