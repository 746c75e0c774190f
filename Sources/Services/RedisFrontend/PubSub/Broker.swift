internal import Leaderboards
internal import NIOCore
internal import RedisProtocol
internal import Synchronization

/// The subscriptions of this node's clients, by project and topic. Patterns are matched and messages delivered outside
/// the lock, which all projects share.
///
/// Invariant: every project here has a topic, and every topic has a subscriber.
final class Broker: Sendable {
    private typealias Audience = [ObjectIdentifier: Subscriber]

    private struct Project {
        var audiences: [Topic: Audience] = [:]
        var patterns: [Topic: GlobPattern] = [:]
        var subscriptionCount = 0
    }

    private let projects = Mutex<[String: Project]>([:])

    private let subscriptions = Mutex(FairShare<String>(capacity: 5 * subscriptionCountMax))
    private let backlogs = FairShare<String>.Budget(byteCountMax: 256 << 20)

    /// For each project.
    private static let subscriptionCountMax = 100_000
    /// Distinct patterns of a project. Each of its messages is compared with all of them.
    private static let patternCountMax = 1000

    /// Adds all subscriptions or none. Precondition: the subscriber has none of them.
    func add(_ subscriber: Subscriber, to topics: Set<Topic>) throws(CommandError) {
        let isAdded = change(subscriber.project) { project in
            guard project.subscriptionCount + topics.count <= Self.subscriptionCountMax else { return false }
            let newPatterns = topics.filter { $0.isPattern && project.patterns[$0] == nil }
            guard project.patterns.count + newPatterns.count <= Self.patternCountMax else { return false }
            guard topics.isEmpty || subscriptions.withLock({ $0.take(topics.count, for: subscriber.project) }) else {
                return false
            }
            for topic in newPatterns { project.patterns[topic] = GlobPattern(topic.name[...]) }
            for topic in topics { project.audiences[topic, default: [:]][ObjectIdentifier(subscriber)] = subscriber }
            project.subscriptionCount += topics.count
            return true
        }
        guard isAdded else {
            throw CommandError(
                "ERR a project can have at most \(Self.subscriptionCountMax) subscriptions and "
                    + "\(Self.patternCountMax) patterns on a node")
        }
    }

    func remove(_ subscriber: Subscriber, from topic: Topic) {
        change(subscriber.project) { project in
            guard project.audiences[topic]?.removeValue(forKey: ObjectIdentifier(subscriber)) != nil else { return }
            project.subscriptionCount -= 1
            subscriptions.withLock { $0.release(of: subscriber.project) }
            if project.audiences[topic]?.isEmpty == true {
                (project.audiences[topic], project.patterns[topic]) = (nil, nil)
            }
        }
    }

    private func change<Value: Sendable>(_ name: String, _ body: (inout Project) -> Value) -> Value {
        projects.withLock { projects in
            defer { if projects[name]?.subscriptionCount == 0 { projects[name] = nil } }
            return body(&projects[name, default: Project()])
        }
    }

    /// Returns the number of subscriptions that got the message.
    func deliver(_ publication: Publication) -> Int {
        let audiences = audiences(of: publication)
        if audiences.isEmpty { return 0 }
        let memory = FairShare.Reservation(of: publication.project, in: backlogs)
        let envelopes = audiences.reduce(0) {
            $0 + $1.topic.name.count + publication.channel.count + 256 + 8 * $1.audience.count
        }
        let isPaid = memory.hold(publication.payload.count + envelopes)
        return audiences.reduce(0) { count, found in
            let message = Subscriber.Message(publication, through: found.topic, memory: isPaid ? memory : nil)
            return count + found.audience.values.count { $0.receive(message, through: found.topic) }
        }
    }

    /// The number of subscriptions that would get the message.
    func receiverCount(of publication: Publication) -> Int {
        audiences(of: publication).reduce(0) { $0 + $1.audience.count }
    }

    private func audiences(of publication: Publication) -> [(topic: Topic, audience: Audience)] {
        guard let patterns = projects.withLock({ $0[publication.project]?.patterns }) else { return [] }
        let matching = patterns.compactMap { $1.matches(publication.channel[...]) ? $0 : nil }
        return ([Topic(name: publication.channel, isPattern: false)] + matching).compactMap { topic in
            audience(of: topic, in: publication.project).map { (topic, $0) }
        }
    }

    private func audience(of topic: Topic, in project: String) -> Audience? {
        projects.withLock { $0[project]?.audiences[topic] }
    }

    func answer(_ question: TopicsQuestion) -> [TopicCount] {
        if question.kind == .namedChannels {
            return Set(question.names).compactMap { name in
                audience(of: Topic(name: name, isPattern: false), in: question.project).map {
                    TopicCount(name: name, count: $0.count)
                }
            }
        }
        let filters = question.names.map { GlobPattern($0[...]) }
        return (projects.withLock { $0[question.project]?.audiences } ?? [:]).compactMap { topic, audience in
            topic.isPattern == (question.kind == .patterns) && filters.allSatisfy { $0.matches(topic.name[...]) }
                ? TopicCount(name: topic.name, count: audience.count) : nil
        }
    }
}
