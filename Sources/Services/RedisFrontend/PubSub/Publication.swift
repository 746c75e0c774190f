import NodeCalls
internal import ShardModel

/// A message for the subscribers of a channel. Between nodes: run project, run channel, run payload.
struct Publication: FieldCoded, Hashable {
    let project: String
    let channel: [UInt8]
    let payload: [UInt8]

    static let layout = Layout(Self.init, .text(\.project), .bytes(\.channel), .bytes(\.payload))
}

extension Publication {
    /// `PUBLISH channel message`
    init(_ arguments: Arguments, project: String) throws(CommandError) {
        self.project = project
        channel = try Topic(arguments[1], isPattern: false).name
        payload = Array(arguments[2])
    }
}

/// A channel or a pattern that clients subscribe to.
struct Topic: Hashable, Sendable {
    let name: [UInt8]
    let isPattern: Bool
}

extension Topic {
    private static let byteCountMax = 512

    init(_ name: Argument, isPattern: Bool) throws(CommandError) {
        guard name.count <= Self.byteCountMax else {
            throw CommandError("ERR a channel or pattern can have at most \(Self.byteCountMax) bytes")
        }
        self.init(name: Array(name), isPattern: isPattern)
    }
}

/// Asks a node about a project's subscriptions.
struct TopicsQuestion: FieldCoded {
    enum Kind: UInt8 {
        /// The channels that match all names, which are patterns.
        case matchingChannels = 0
        case namedChannels = 1
        case patterns = 2
    }

    let project: String
    let kind: Kind
    let names: [[UInt8]]

    static let layout = Layout(Self.init, .text(\.project), .enumCase(\.kind), .list(\.names, of: .bytes(\.self)))
}

/// The number of subscribers of a topic on one node.
struct TopicCount: FieldCoded {
    let name: [UInt8]
    let count: Int

    static let layout = Layout(Self.init, .bytes(\.name), .count(\.count))
}
