import RedisProtocol

/// A line of `CLUSTER NODES` (https://redis.io/commands/cluster-nodes):
///
///     id ip:port@bus[,hostname] flags master ping pong epoch link 0-5460 5462 [5462->-id]
struct RedisClusterNode {
    let id: String
    let host: String
    let port: Int
    /// Nil unless the node announces one.
    let hostname: String?
    /// Whether it is the node that has answered.
    let isMyself: Bool
    /// Increases when the node takes over slots.
    let epoch: String
    let slots: [ClosedRange<Int>]
    /// Whether a slot is on its way to or from the node.
    let isMigrating: Bool

    static func all(in reply: Reply) throws -> [RedisClusterNode] {
        try (reply.text ?? "").split(whereSeparator: \.isNewline).map { try RedisClusterNode($0) }
    }

    private init(_ line: Substring) throws {
        let unreadable = RedisProblem("A line of CLUSTER NODES can't be read: \(line)")
        let fields = line.split(separator: " ")
        guard fields.count >= 8 else { throw unreadable }
        let address = fields[1].prefix { $0 != "@" && $0 != "," }
        guard let colon = address.lastIndex(of: ":"), let port = Int(address[colon...].dropFirst()) else {
            throw unreadable
        }
        id = String(fields[0])
        host = String(address[..<colon])
        self.port = port
        let names = fields[1].split(separator: ",").dropFirst().filter { !$0.contains("=") }
        hostname =
            names.first.map(String.init) ?? (host.contains(where: \.isLetter) && !host.contains(":") ? host : nil)
        isMyself = fields[2].split(separator: ",").contains("myself")
        epoch = String(fields[6])
        isMigrating = fields[8...].contains { $0.hasPrefix("[") }
        slots = try fields[8...].filter { !$0.hasPrefix("[") }.map { range in
            let ends = range.split(separator: "-", maxSplits: 1).map { UInt16($0) }
            guard case let first?? = ends.first, case let last?? = ends.last, first <= last else { throw unreadable }
            return Int(first)...Int(last)
        }
    }
}
