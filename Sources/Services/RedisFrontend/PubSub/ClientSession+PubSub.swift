internal import ControlPlane
internal import RedisProtocol
internal import Tenancy

// The Pub/Sub commands. Each runs after the commands before it, so a message follows the writes that it announces.
extension ClientSession {
    /// RESP2 can't tell messages from replies, so it allows a subscribed client only a few commands.
    var isOnlyListening: Bool { subscriber != nil && version == .v2 }

    /// Throws if subscriptions or a transaction rule out the command.
    func requireMode(for definition: CommandDefinition, _ arguments: Arguments) throws(CommandError) {
        switch definition.command {
        case .subscribe, .psubscribe, .unsubscribe, .punsubscribe:
            if transaction.isOpen { throw CommandError("ERR Command not allowed inside a transaction") }
        case .ping, .quit, .reset: break
        default:
            guard isOnlyListening, definition.admits(argumentCount: arguments.count) else { return }
            let name = (arguments.count > 1 ? definition.subcommand(arguments[1])?.name : nil) ?? definition.name
            throw CommandError(
                "ERR Can't execute '\(name)': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed "
                    + "in this context")
        }
    }

    mutating func subscribe(_ command: CommandName, _ names: ArgumentList, _ project: String)
        throws(CommandError)
    {
        let topics = try names.map { name throws(CommandError) in try Topic(name, isPattern: command == .psubscribe) }
        let subscriber = subscriber ?? Subscriber(project: project, context.configuration.broker)
        subscriber.drain(into: &writer)
        for (topic, count) in zip(topics, try subscriber.subscribe(to: topics)) { confirm(command, topic, count) }
        self.subscriber = subscriber
    }

    mutating func unsubscribe(_ command: CommandName, _ names: ArgumentList) {
        let (subscriber, isPattern) = (subscriber, command == .punsubscribe)
        var topics = names.map { Topic(name: Array($0), isPattern: isPattern) }
        if topics.isEmpty, let subscriber { topics = subscriber.topics.filter { $0.isPattern == isPattern } }
        let counts = topics.map { subscriber?.unsubscribe(from: $0) ?? 0 }
        // Clients expect no message after the confirmation.
        subscriber?.drain(into: &writer)
        if topics.isEmpty { confirm(command, nil, subscriber?.topics.count ?? 0) }
        for (topic, count) in zip(topics, counts) { confirm(command, topic, count) }
        if counts.last == 0 { self.subscriber = nil }
    }

    private mutating func confirm(_ command: CommandName, _ topic: Topic?, _ count: Int) {
        writer.pushHeader(3)
        writer.bulk(command.rawValue)
        if let topic { writer.bulk(topic.name) } else { writer.null() }
        writer.integer(count)
    }

    mutating func describeTopics(_ arguments: Arguments, _ project: String) async throws(CommandError) {
        let definition = CommandName.pubsub.definition
        let names = arguments[2...].map { Array($0) }
        switch try definition.requireSubcommand(arguments).name {
        case "pubsub|channels":
            guard names.count <= 1 else { throw .wrongArgumentCount("pubsub|channels") }
            let counts = await context.subscriberCounts(
                TopicsQuestion(project: project, kind: .matchingChannels, names: names))
            writer.array(counts.keys)
        case "pubsub|numsub":
            let counts = await context.subscriberCounts(
                TopicsQuestion(project: project, kind: .namedChannels, names: names))
            writer.arrayHeader(2 * names.count)
            for name in names {
                writer.bulk(name)
                writer.integer(counts[name] ?? 0)
            }
        case "pubsub|numpat":
            let counts = await context.subscriberCounts(TopicsQuestion(project: project, kind: .patterns, names: []))
            writer.integer(counts.count)
        default: writer.help(on: definition)
        }
    }
}

// An API key that is restricted to some leaderboards may use the channels with their names.
extension Caller {
    func requireChannels(_ command: CommandName, _ arguments: Arguments) throws(CommandError) {
        let isAllowed =
            switch command {
            case .publish: mayUse(leaderboard: arguments[1])
            case .subscribe: arguments[1...].allSatisfy { mayUse(leaderboard: $0) }
            case .psubscribe, .pubsub: seesAllLeaderboards
            default: true
            }
        guard isAllowed else {
            throw CommandError("NOPERM this user has no permissions to access one of the channels used as arguments")
        }
    }

    func mayListen(as subscriber: Subscriber) -> Bool {
        guard project.text == subscriber.project, scopes.contains(.read) else { return false }
        return seesAllLeaderboards || subscriber.topics.allSatisfy { !$0.isPattern && mayUse(leaderboard: $0.name) }
    }
}
