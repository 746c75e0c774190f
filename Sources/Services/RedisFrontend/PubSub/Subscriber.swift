internal import Leaderboards
internal import NIOCore
internal import RedisProtocol
internal import Synchronization

/// A connection's topics, and the messages that wait to be sent to it. Publishers never wait for a subscriber: one that
/// falls too far behind overflows, and its connection is closed.
final class Subscriber: Sendable {
    /// Encoded once for all subscribers of a topic, except for the header, which depends on their protocol version.
    final class Message: Sendable {
        fileprivate let elementCount: Int
        /// All but the payload, which the messages of all topics share.
        fileprivate let elements: ByteBuffer
        fileprivate let payload: [UInt8]
        /// Nil if the project's messages have used up its share. Subscribers that are behind overflow then.
        fileprivate let memory: FairShare<String>.Reservation?

        init(_ publication: Publication, through topic: Topic, memory: FairShare<String>.Reservation?) {
            self.memory = memory
            var writer = ReplyWriter()
            writer.bulk(topic.isPattern ? "pmessage" : "message")
            if topic.isPattern { writer.bulk(topic.name) }
            writer.bulk(publication.channel)
            (elementCount, elements, payload) = (topic.isPattern ? 4 : 3, writer.buffer, publication.payload)
        }

        /// With an estimate for the objects.
        fileprivate var byteCount: Int { elements.readableBytes + payload.count + 256 }
    }

    private struct State {
        var topics: Set<Topic> = []
        var backlog = CircularBuffer<Message>()
        var byteCount = 0
        var hasOverflowed = false
        var wake: (@Sendable () -> Void)?
    }

    let project: String
    private let broker: Broker
    private let state = Mutex(State())

    /// As Redis's default `client-output-buffer-limit` for Pub/Sub.
    private static let backlogByteCountMax = 32 << 20

    init(project: String, _ broker: Broker) { (self.project, self.broker) = (project, broker) }

    var topics: Set<Topic> { state.withLock { $0.topics } }
    var hasOverflowed: Bool { state.withLock { $0.hasOverflowed } }

    /// Subscribes to all topics or none. Returns the number of subscriptions after each.
    func subscribe(to topics: [Topic]) throws(CommandError) -> [Int] {
        try broker.add(self, to: state.withLock { state in Set(topics.filter { !state.topics.contains($0) }) })
        return topics.map { topic in
            state.withLock { state in
                state.topics.insert(topic)
                return state.topics.count
            }
        }
    }

    /// Returns the number of subscriptions left. No message of the topic is queued afterwards.
    @discardableResult
    func unsubscribe(from topic: Topic) -> Int {
        broker.remove(self, from: topic)
        return state.withLock { state in
            state.topics.remove(topic)
            return state.topics.count
        }
    }

    /// `wake` is called on any thread when the backlog gets its first message, or overflows.
    func onMessages(_ wake: @escaping @Sendable () -> Void) { state.withLock { $0.wake = wake } }

    func cancel() {
        for topic in topics { unsubscribe(from: topic) }
        state.withLock { $0 = State() }
    }

    /// False if the message was dropped.
    func receive(_ message: Message, through topic: Topic) -> Bool {
        let (isQueued, wake) = state.withLock { state -> (Bool, (@Sendable () -> Void)?) in
            guard !state.hasOverflowed, state.topics.contains(topic) else { return (false, nil) }
            state.byteCount += message.byteCount
            let limit = message.memory == nil ? RedisConnection.unchargedByteCount : Self.backlogByteCountMax
            guard state.byteCount <= limit else {
                (state.hasOverflowed, state.backlog) = (true, CircularBuffer())
                return (false, state.wake)
            }
            state.backlog.append(message)
            return (true, state.backlog.count == 1 ? state.wake : nil)
        }
        wake?()
        return isQueued
    }

    /// Writes the oldest messages, until the writer has `byteCountMax` bytes. Returns whether any are left.
    @discardableResult
    func drain(into writer: inout ReplyWriter, byteCountMax: Int = .max) -> Bool {
        state.withLock { state in
            while writer.buffer.readableBytes < byteCountMax, let message = state.backlog.popFirst() {
                state.byteCount -= message.byteCount
                writer.pushHeader(message.elementCount)
                writer.buffer.writeImmutableBuffer(message.elements)
                writer.bulk(message.payload)
            }
            return !state.backlog.isEmpty
        }
    }
}
