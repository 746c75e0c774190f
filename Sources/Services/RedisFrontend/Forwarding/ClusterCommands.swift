internal import Admission
internal import ControlPlane
import Leaderboards
import NodeCalls
internal import Randomness
internal import RedisProtocol
internal import Tenancy

/// CLUSTER for clients with cluster support.
///
/// Every node accepts every command for every key, so any mapping of slots to nodes works. The one returned here
/// assigns all slots to one node, the *primary*, and lists the others as its replicas. Clients ask each primary for its
/// keys and add up the results, over connections that look like any other. With one primary each key is counted once,
/// and clients without cluster support still see all keys through any node.
///
/// The primary depends on the client, which spreads clients over the nodes of their tenant's pool, but not on the node
/// that answers, because some clients compare the answers of several nodes.
struct ClusterMap: Sendable {
    struct Member: Hashable, Sendable {
        var number: UInt64
        var host: String
        var port: Int
        var pool = ""

        /// 40 hexadecimal digits, as clients expect.
        var id: String { zeroPadded(number, 40, radix: 16) }

        /// A wildcard address to listen on, to which no client can connect.
        fileprivate var isWildcard: Bool { ["", "0.0.0.0", "::"].contains(host) }
    }

    /// The primary, if there is one, then the others by number.
    let members: [Member]
    let me: UInt64
    /// This node, if it belongs to another pool. Only `CLUSTER NODES` lists it, because clients look for `myself` there.
    private let outsider: [Member]

    /// - Parameters:
    ///   - members: the nodes with their advertised addresses; older versions advertise the address that they listen on
    ///   - host: the address at which the client reached this node, in case the node doesn't know its own
    ///   - pool: that of the client's tenant. Without a node there, it falls back as shards do
    ///   - client: identifies the client, whichever node it asks
    init(
        _ members: [Member], me: UInt64, reachedAt host: String? = nil, pool: String = "",
        for client: some Sequence<UInt8>
    ) {
        var members = members
        for index in members.indices where members[index].isWildcard && members[index].number == me {
            members[index].host = host ?? ""
        }
        members.removeAll(where: \.isWildcard)
        let serving = [pool, ""].first(where: members.map(\.pool).contains)
        func isOutside(_ member: Member) -> Bool { serving != nil && member.pool != serving }
        outsider = members.filter { $0.number == me && isOutside($0) }
        members.removeAll(where: isOutside)
        let seed = client.fnv1a
        /// Independent for each client and node (the final steps of SplitMix64).
        func weight(_ member: Member) -> UInt64 { SplitMix64.mixed(seed ^ (member.number &* 0x9E37_79B9_7F4A_7C15)) }
        // Most clients keep their primary when other nodes join or leave (rendezvous hashing).
        let primary = members.max { weight($0) < weight($1) }
        self.members =
            (primary.map { [$0] } ?? []) + members.filter { $0 != primary }.sorted { $0.number < $1.number }
        self.me = me
    }
}

extension ClientSession {
    /// CLUSTER, READONLY, READWRITE. Precondition: it's one of these, with a valid number of arguments.
    mutating func runClusterCommand(_ name: CommandName, _ arguments: Arguments) throws(CommandError) {
        guard let routing = context.forwarder?.routing else { throw .noCluster }
        guard name == .cluster else {
            isReadOnly = name == .readonly
            return writer.ok()
        }
        let subcommand = try name.definition.requireSubcommand(arguments)
        let members = routing.redisEndpoints.map {
            ClusterMap.Member(number: $0.node, host: $0.endpoint.host, port: $0.endpoint.port, pool: $0.pool)
        }
        let pool = project.map(routing.pool) ?? ""
        let map = ClusterMap(members, me: routing.me, reachedAt: localHost, pool: pool, for: clientIdentity)
        switch subcommand.name {
        case "cluster|keyslot": writer.integer(HashSlot.of(arguments[2]))
        case "cluster|slots": writer.slots(map)
        case "cluster|shards": writer.shards(map)
        case "cluster|nodes": writer.verbatim(map.nodesText)
        case "cluster|myid": writer.bulk(ClusterMap.Member(number: map.me, host: "", port: 0).id)
        case "cluster|info": writer.verbatim(map.infoText)
        default: throw .unknownSubcommand(arguments)
        }
    }

    /// Identifies the client by its address and API key, the same on all its connections to all nodes.
    private var clientIdentity: [UInt8] { (address?.bytes ?? []) + Array((caller?.key?.text ?? "").utf8) }
}

extension ClusterMap {
    /// `CLUSTER NODES`: id, address, flags, primary, pings, epoch, state, slots.
    fileprivate var nodesText: String {
        var text = ""
        for (index, member) in (members + outsider).enumerated() {
            text += "\(member.id) \(member.host):\(member.port)@\(member.port) "
            if member.number == me { text += "myself," }
            text += index == 0 ? "master -" : "slave \(members[0].id)"
            text += " 0 0 \(index + 1) connected"
            text += index == 0 ? " 0-\(HashSlot.count - 1)\n" : "\n"
        }
        return text
    }

    fileprivate var infoText: String {
        """
        cluster_enabled:1\r
        cluster_state:ok\r
        cluster_slots_assigned:\(HashSlot.count)\r
        cluster_slots_ok:\(HashSlot.count)\r
        cluster_slots_pfail:0\r
        cluster_slots_fail:0\r
        cluster_known_nodes:\(members.count)\r
        cluster_size:1\r

        """
    }
}

extension ReplyWriter {
    fileprivate mutating func slots(_ map: ClusterMap) {
        guard !map.members.isEmpty else { return arrayHeader(0) }
        arrayHeader(1)
        arrayHeader(2 + map.members.count)
        integer(0)
        integer(HashSlot.count - 1)
        for member in map.members {
            arrayHeader(4)
            bulk(member.host)
            integer(member.port)
            bulk(member.id)
            arrayHeader(0)
        }
    }

    fileprivate mutating func shards(_ map: ClusterMap) {
        guard !map.members.isEmpty else { return arrayHeader(0) }
        arrayHeader(1)
        mapHeader(2)
        bulk("slots")
        arrayHeader(2)
        integer(0)
        integer(HashSlot.count - 1)
        bulk("nodes")
        arrayHeader(map.members.count)
        for (index, member) in map.members.enumerated() {
            mapHeader(7)
            field("id", member.id)
            field("endpoint", member.host)
            field("ip", member.host)
            field("port", member.port)
            field("role", index == 0 ? "master" : "replica")
            field("health", "online")
            field("replication-offset", 0)
        }
    }
}

extension CommandError {
    static let noCluster = CommandError("ERR This instance has cluster support disabled")
}
