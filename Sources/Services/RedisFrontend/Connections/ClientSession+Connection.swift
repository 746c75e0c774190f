internal import Leaderboards
import NodeCalls
internal import RedisProtocol
internal import ShardModel
internal import Synchronization
internal import Telemetry
internal import Tenancy

// Commands about the connection and the server, which need no data.
extension ClientSession {
    mutating func reset() throws(CommandError) {
        (pass, version, transaction, self.name) = (nil, .v2, Transaction(), [])
        (isReadOnly, database, subscriber) = (false, 0, nil)
        try useImplicitKey()
        writer.simpleString("RESET")
    }

    /// Commands that can be answered at once. False for any other command. Precondition: the number of arguments is
    /// valid.
    mutating func runServerCommand(_ name: CommandName?, _ arguments: Arguments) throws(CommandError) -> Bool {
        switch name {
        case .ping where isOnlyListening && arguments.count <= 2:
            writer.array([Argument("pong".utf8), arguments[1...].first ?? []])
        case .ping:
            guard arguments.count <= 2 else { throw .wrongArgumentCount("ping") }
            if arguments.count == 2 { writer.bulk(arguments[1]) } else { writer.simpleString("PONG") }
        case .echo: writer.bulk(arguments[1])
        case .select:
            database = try arguments[1].databaseNumber()
            writer.ok()
        case .client: try manageClient(arguments)
        case .command: try describeCommands(arguments)
        case .config: try showConfiguration(arguments)
        case .time:
            let (seconds, nanoseconds) = Stopwatch.now.quotientAndRemainder(dividingBy: 1_000_000_000)
            writer.array([seconds, nanoseconds / 1000].map { String($0).utf8 })
        case .script: try manageScripts(arguments)
        case .object, .memory:
            guard let name, arguments.count == 2, arguments[1].says("help") else { return false }
            writer.help(on: name.definition)
        case .unwatch:
            transaction.watched = [:]
            writer.ok()
        case .cluster?, .readonly?, .readwrite?: try runClusterCommand(name!, arguments)
        default: return false
        }
        return true
    }

    // MARK: Who it is

    /// `AUTH [username] key`. The username is ignored.
    mutating func authenticate(_ arguments: Arguments) throws(CommandError) {
        guard 2...3 ~= arguments.count else { throw arguments.count < 2 ? .wrongArgumentCount("auth") : .syntax }
        try authenticate(key: arguments[arguments.count - 1])
        writer.ok()
    }

    private mutating func authenticate(key: Argument) throws(CommandError) {
        switch context.gatekeeper.open(String(decoding: key, as: UTF8.self), from: address) {
        case .success(let opened): pass = opened
        case .failure(let denial): throw CommandError(denial)
        }
    }

    /// Authenticates a client of the listener without a password.
    mutating func useImplicitKey() throws(CommandError) {
        if let key = context.configuration.implicitKey { try authenticate(key: Array(key.utf8)[...]) }
    }

    /// `HELLO [protover [AUTH username password] [SETNAME clientname]]`
    mutating func greet(_ arguments: Arguments) throws(CommandError) {
        var wanted = version
        var newName: [UInt8]?
        if arguments.count > 1 {
            let number = try arguments[1].integer(or: .init("ERR Protocol version is not an integer or out of range"))
            guard let version = ProtocolVersion(rawValue: number) else {
                throw CommandError("NOPROTO unsupported protocol version")
            }
            wanted = version
        }
        var reader = ArgumentReader(arguments: arguments, position: 2)
        var key: Argument?
        while !reader.isAtEnd {
            if reader.take("auth", followedBy: 2) {
                _ = reader.next()
                key = reader.next()
            } else if reader.take("setname", followedBy: 1) {
                newName = try Self.clientName(reader.next())
            } else {
                throw CommandError(
                    "ERR Syntax error in HELLO option '\(String(decoding: reader.next(), as: UTF8.self))'")
            }
        }
        if let key { try authenticate(key: key) }
        guard isAuthenticated else {
            throw CommandError(
                "NOAUTH HELLO must be called with the client already authenticated, otherwise the HELLO <proto> AUTH <user> "
                    + "<pass> option can be used to authenticate the client and select the RESP protocol version at the "
                    + "same time")
        }
        version = wanted
        if let newName { name = newName }
        writer.mapHeader(7)
        writer.field("server", "redis")
        writer.field("version", ServerInfo.redisVersion)
        writer.field("proto", wanted.rawValue)
        writer.field("id", Int(id))
        // "standalone" in a cluster, too: otherwise some clients without cluster support refuse commands with keys
        // in several slots. Clients with cluster support look at CLUSTER and at INFO's `cluster_enabled`.
        writer.field("mode", "standalone")
        writer.field("role", "master")
        writer.bulk("modules")
        writer.arrayHeader(0)
    }

    private static func clientName(_ name: Argument) throws(CommandError) -> [UInt8] {
        guard name.allSatisfy({ 0x21...0x7E ~= $0 }) else {
            throw CommandError("ERR Client names cannot contain spaces, newlines or special characters.")
        }
        return Array(name)
    }

    private mutating func manageClient(_ arguments: Arguments) throws(CommandError) {
        let definition = CommandName.client.definition
        switch try definition.requireSubcommand(arguments).name {
        case "client|id": writer.integer(id)
        case "client|getname": if name.isEmpty { writer.null() } else { writer.bulk(name) }
        case "client|setname":
            self.name = try Self.clientName(arguments[2])
            writer.ok()
        case "client|info", "client|list":
            let text =
                "id=\(id) name=\(String(decoding: name, as: UTF8.self)) db=\(database) resp=\(version.rawValue)\n"
            writer.verbatim(text)
        case "client|help": writer.help(on: definition)
        // SETINFO, NO-EVICT and NO-TOUCH have no effect.
        default: writer.ok()
        }
    }

    // MARK: What the server is

    mutating func inform(on sections: [ServerInfo.Section]) async {
        let readiness = await context.service.readiness()
        // Counting asks every shard.
        let counts = sections.contains(.keyspace) ? try? await context.service.keyCounts(of: project ?? "") : nil
        let waiting = await context.service.waitingCount() + context.clients.polling.load(ordering: .relaxed)
        let info = ServerInfo(
            clients: context.clients, waiting: waiting, isReady: readiness == .ready,
            isRelaxed: context.configuration.isRelaxed, isInCluster: context.forwarder != nil,
            keyCounts: counts?.byDatabase ?? [])
        writer.verbatim(info.text(sections))
    }

    private mutating func showConfiguration(_ arguments: Arguments) throws(CommandError) {
        guard arguments[1].says("get") else {
            throw CommandError("ERR only CONFIG GET is supported: Laurel has its own settings file and flags")
        }
        guard arguments.count > 2 else { throw .wrongArgumentCount("config|get") }
        let found = ServerInfo.settings(isRelaxed: context.configuration.isRelaxed).filter { setting in
            arguments[2...].contains { GlobPattern($0).matches(Array(setting.name.utf8)[...]) }
        }
        writer.mapHeader(found.count)
        for setting in found { writer.field(setting.name, setting.value) }
    }
}
