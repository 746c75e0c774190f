import ControlPlane
import HTTPGateway
import HTTPServing
import HostProcess
import Leaderboards
import NIOCore
import NIOPosix
import NodeCalls
import NodeRuntime
import NodeSettings
import NodeStorage
import RedisFrontend
import ServiceLifecycle
import ShardEngine
import Sockets
import Tenancy
import UseCases

/// The servers that games connect to. Each is nil if the settings turn it off.
extension OpenNode {
    func httpServer() -> (any Service)? {
        let (settings, console, keyPath) = (context.settings, context.console, context.directory.keyPath)
        let servedAddress = servedAddress
        let records = engine.records(context.settings)
        var http = HTTPConfiguration()
        http.listener.listen(at: (settings.httpHost, settings.httpPort), settings)
        http.publicURL = settings.publicURL
        http.bodyByteCountMax = min(settings.httpBodyBytesMax, records.requestByteCountMax)
        http.partByteCountMax = min(http.partByteCountMax, records.requestByteCountMax)
        http.updateCountMax = settings.httpUpdatesMax
        http.listener.connectionCountMax = settings.httpConnectionsMax
        http.isStuck = { [watchdog] in watchdog.stuckCount > 0 }
        http.listener.prepare = prepareConnections
        http.history = history?.store
        http.liveBoards = liveBoards
        http.names = names
        http.catchUp = catchUp
        http.audit = control.audit
        http.publications = Publications(store: control.store, directory: control.directory)
        http.site = site
        http.packByteCountMin = settings.httpGzipBytesMin
        http.trustedProxies = TrustedProxies(settings.trustedProxies)
        http.countryHeader = settings.countryHeader
        http.accessLog = transport.accessLog
        if let certificates = transport.certificates { http.listener.certificate = { certificates.context } }
        http.crossOrigin = control.crossOrigin
        let scheme = transport.certificates == nil ? "http" : "https"
        return makeHTTPServer(
            configuration: http, service: service, gatekeeper: control.gatekeeper,
            onRunning: listeners.counting { address in
                console.say("Laurel listens on \(scheme)://\(address), data in \(settings.dataDirectory)")
                console.say("The key for requests is in \(keyPath)")
                servedAddress.text = settings.publicURL ?? "\(scheme)://\(address.browsable)"
                console.say("The documentation is at \(servedAddress.text)/docs/")
                if settings.hasDemonstration { console.say("The demonstration is at \(servedAddress.text)/demo") }
            }, logger: context.logger)
    }

    func redisServer() -> (any Service)? {
        context.settings.redis == nil ? nil : redisServer(redis, announcing: "Laurel speaks Redis on")
    }

    func localRedisServer() throws -> (any Service)? {
        guard let address = context.settings.redisLocal, let path = context.settings.redisLocalKey else { return nil }
        let key: String
        do { key = try TextFile.read(path).filter { !$0.isWhitespace } } catch {
            throw StartError("redis-local-key: \(error)")
        }
        guard APIKey(key) != nil else { throw StartError("redis-local-key: \(path) doesn't contain an API key") }
        var local = redis
        (local.host, local.port) = address
        (local.implicitKey, local.certificate) = (key, nil)
        return redisServer(local, announcing: "Local Redis clients need no password on")
    }

    private func redisServer(_ redis: RedisConfiguration, announcing announcement: String) -> any Service {
        let console = context.console
        var redis = redis
        redis.prepare = prepareConnections
        return RedisServer(
            configuration: redis, service: service, gatekeeper: control.gatekeeper,
            eventLoops: MultiThreadedEventLoopGroup.singleton,
            onRunning: listeners.counting { console.say("\(announcement) \($0)") }, logger: context.logger)
    }
}

extension RedisConfiguration {
    init(_ settings: Settings, _ records: RecordRoom, _ transport: Transport) {
        self.init()
        if let address = settings.redis { (host, port) = address }
        connectionCountMax = settings.redisConnectionsMax
        replyByteCountMax = settings.redisReplyBytesMax
        buffers = BufferBudget(byteCountMax: settings.redisBufferBytesMax)
        patienceSeconds = settings.redisPatienceSeconds
        transactionByteCountMax = records.commandByteCountMax
        readOnlyAgeMax = .milliseconds(settings.redisReadOnlyAgeMilliseconds)
        isRelaxed = settings.durability == .relaxed
        if settings.isRedisSecure, let store = transport.certificates { certificate = { store.context } }
    }
}

extension String {
    /// A browser can't open the address that stands for all.
    var browsable: String {
        replacing("0.0.0.0:", with: "127.0.0.1:").replacing("[::]:", with: "[::1]:")
    }
}
