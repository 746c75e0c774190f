internal import ControlPlane

// Rows of the commands that run on the connection itself.
extension CommandName {
    var transactionRow: Row? {
        switch self {
        case .multi: Row(1, Self.atOnce, "1.2.0", "Starts a transaction")
        case .exec:
            Row(1, [.noScript, .loading, .stale, .skipSlowLog], "1.2.0", "Runs the commands of a transaction")
        case .discard: Row(1, Self.atOnce, "2.0.0", "Discards a transaction")
        case .watch:
            Row(-2, Self.atOnce, [.all("RO")], .read, "2.2.0", "Makes EXEC run only if the keys haven't changed")
        case .unwatch: Row(1, Self.atOnce, "2.2.0", "Forgets the watched keys")
        default: nil
        }
    }

    var connectionRow: Row? {
        switch self {
        case .auth: Row(-2, Self.beforeKey, "1.0.0", "Authenticates with an API key")
        case .hello: Row(-1, Self.beforeKey, "6.0.0", "Selects the protocol version")
        case .quit: Row(-1, Self.beforeKey, "1.0.0", "Closes the connection")
        case .reset: Row(1, Self.beforeKey, "6.2.0", "Resets the connection")
        case .ping:
            Row(
                -1, .fast, "1.0.0", "Returns PONG, or its argument",
                tips: [Self.everywhere, "response_policy:all_succeeded"])
        case .echo: Row(2, Self.always, "1.0.0", "Returns its argument")
        case .select: Row(2, Self.always, "1.0.0", "Selects the database, from 0 to 15")
        case .client: Row(-2, [], "2.4.0", "Commands about connections", subcommands: clientParts)
        default: nil
        }
    }

    var serverRow: Row? {
        switch self {
        case .command:
            Row(
                -1, [.loading, .stale], "2.8.13", "Returns details of the commands", tips: [Self.unordered],
                categories: .connection, subcommands: commandParts)
        case .info:
            Row(
                -1, [.loading, .stale], "1.0.0", "Returns the state of the server",
                tips: [Self.random, Self.everywhere, "response_policy:special"], categories: .dangerous)
        case .config:
            Row(
                -2, [], "2.0.0", "Commands about settings",
                subcommands: [
                    "get": Row(-3, [.admin, .noScript, .loading, .stale], "2.0.0", "Returns the values of settings")
                ])
        case .time:
            Row(1, Self.always, "2.6.0", "Returns the server's time in seconds and microseconds", tips: [Self.random])
        case .flushdb, .flushall:
            Row(
                -1, .write, "1.0.0",
                self == .flushdb
                    ? "Deletes all keys of the database but leaderboards" : "Deletes all keys but leaderboards",
                scopes: .admin, tips: [Self.everywhere, "response_policy:all_succeeded"],
                categories: [.keyspace, .dangerous])
        case .dbsize:
            Row(
                1, [.readonly, .fast], "1.0.0", "Returns the number of keys", scopes: .read,
                tips: [Self.everywhere, "response_policy:agg_sum"], categories: .keyspace)
        case .memory:
            Row(
                -2, [], "4.0.0", "Returns details of memory", scopes: .read,
                subcommands: [
                    "help": Row(2, [.loading, .stale], "4.0.0", "Lists the subcommands"),
                    "usage": reads(-3, [], "4.0.0", "Estimates the memory of a key", .one("RO", at: 2)),
                ])
        default: nil
        }
    }

    var clusterRow: Row? {
        switch self {
        case .cluster: Row(-2, [], "3.0.0", "Commands about the cluster", subcommands: clusterParts)
        case .readonly: Row(1, Self.always, "3.0.0", "Allows stale reads on this connection", categories: .connection)
        case .readwrite: Row(1, Self.always, "3.0.0", "Requires fresh reads again", categories: .connection)
        default: nil
        }
    }

    private static let always: CommandFlags = [.loading, .stale, .fast]
    private static let atOnce: CommandFlags = [.noScript, .loading, .stale, .fast, .allowBusy]
    private static let beforeKey = atOnce.union(.noAuth)

    private var clientParts: KeyValuePairs<String, Row> {
        let flags: CommandFlags = [.noScript, .loading, .stale]
        func own(
            _ arity: Int, _ since: String, _ summary: String, _ more: CommandFlags = [], tips: [String] = []
        ) -> Row { Row(arity, flags.union(more), since, summary, tips: tips) }
        return [
            "getname": own(2, "2.6.9", "Returns the name of the connection"),
            "help": Row(2, [.loading, .stale], "5.0.0", "Lists the subcommands"),
            "id": own(2, "5.0.0", "Returns the id of the connection"),
            "info": own(2, "6.2.0", "Returns details of the connection", tips: [Self.random]),
            "list": own(-2, "2.4.0", "Returns details of the connection", .admin, tips: [Self.random]),
            "no-evict": own(3, "7.0.0", "Has no effect", .admin),
            "no-touch": own(3, "7.2.0", "Has no effect"),
            "setinfo": own(4, "7.2.0", "Accepts the name of the client's library"),
            "setname": own(3, "2.6.9", "Sets the name of the connection"),
        ]
    }

    private var commandParts: KeyValuePairs<String, Row> {
        func own(_ arity: Int, _ since: String, _ summary: String, isOrdered: Bool = true) -> Row {
            Row(
                arity, [.loading, .stale], since, summary, tips: isOrdered ? [] : [Self.unordered],
                categories: .connection)
        }
        return [
            "count": own(2, "2.8.13", "Returns the number of commands"),
            "docs": own(-2, "7.0.0", "Returns the documentation of commands", isOrdered: false),
            "getkeys": own(-4, "2.8.13", "Returns the keys among a command's arguments"),
            "getkeysandflags": own(-4, "7.0.0", "Returns the keys among a command's arguments, and how they are used"),
            "help": own(2, "5.0.0", "Lists the subcommands"),
            "info": own(-2, "2.8.13", "Returns details of commands", isOrdered: false),
            "list": own(-2, "7.0.0", "Returns the names of commands", isOrdered: false),
        ]
    }

    private var clusterParts: KeyValuePairs<String, Row> {
        func own(_ arity: Int, _ since: String, _ summary: String, changes: Bool = true) -> Row {
            Row(arity, .stale, since, summary, tips: changes ? [Self.random] : [])
        }
        return [
            "info": own(2, "3.0.0", "Returns the state of the cluster"),
            "keyslot": own(3, "3.0.0", "Returns the slot of a key", changes: false),
            "myid": own(2, "3.0.0", "Returns the id of this node", changes: false),
            "nodes": own(2, "3.0.0", "Returns the nodes and their slots as text"),
            "shards": own(2, "7.0.0", "Returns the nodes and their slots"),
            "slots": own(2, "3.0.0", "Returns the slots and their nodes"),
        ]
    }
}
