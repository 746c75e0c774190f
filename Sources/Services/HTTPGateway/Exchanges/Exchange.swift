import Admission
import ControlPlane
import Formats
import HTTPServing
import HTTPTypes
import Leaderboards
import Logging
import NIOCore
import NodeCalls
import Telemetry
import Tenancy

/// The connection that gets an exchange's response: once, on its event loop, and maybe before `start` returns.
protocol ExchangeOwner: AnyObject {
    func send(_ reply: Reply, tag: Int)
    func send(_ response: Response, tag: Int)
}

/// What the short path has already done for a request, and the general path must not repeat.
indirect enum Handover: Sendable {
    /// If the verdict is final, the request was counted against its limits.
    case judged(Gatekeeper.Verdict)
    /// It was also carried out, or refused.
    case handled(Caller, RateFigures?, Result<Response, any Error>)
}

/// One whole request, from its bytes to its response, in memory that the next request reuses (docs/internals/http.md).
///
/// Scores, ranks and pages take the short path: the exchange reads them, is itself the work that their shard
/// runs, and writes the reply. Other requests and all errors but an overload are handed over to `PublicResponder`.
///
/// Sendable because only its current holder accesses it: the connection's event loop, or the shard until `finish`.
final class Exchange: @unchecked Sendable {
    var request = RequestBytes()
    /// Returned to the owner with the response.
    var tag = 0
    /// Nil while it is idle.
    var pool: ExchangePool?

    let gateway: GatewayResponder
    let actor: LoopActor
    let eventLoop: any EventLoop
    let hasCrossOrigin: Bool
    let names: NameDirectory
    let inFlight = RequestInFlight()
    private let shards: (any SortedSetService)?
    private let routing: (any ShardRouting)?
    private let general: ExchangePool.GeneralPath
    private let logger: Logger?

    private var owner: (any ExchangeOwner)?
    private var peer: IPAddress?
    private var knownKey: KnownKey?
    private lazy var accountCheck = AccountCheck()
    private(set) var client: IPAddress?
    private(set) var watch: RequestWatch?
    private var spareWatches: (score: RequestWatch?, read: RequestWatch?) = (nil, nil)
    /// Nil without an access log.
    private(set) var startTime: NIODeadline?

    private(set) var kind = ShortTarget.Kind.score
    /// Set once the request is admitted.
    private(set) var caller: Caller!
    private(set) var figures: RateFigures?
    private(set) var board = KnownBoards.Board(LeaderboardKey(project: "", id: ""))
    private(set) var key = LeaderboardKey(project: "", id: "")
    private(set) var ticket: LoadShedder.Ticket?
    var score = ScoreState()
    var read = ReadState()
    lazy var friendRead = FriendRead()
    lazy var nameFetch = NameFetch(names, on: eventLoop)
    var position = LogPosition(0)
    var failure: ServiceError?

    var json = JSONWriter()
    /// The reply's header values that aren't constant.
    var values = ByteStore()
    var lastOrigin = CrossOrigin.Decision()

    init(_ responder: PublicResponder, _ general: @escaping ExchangePool.GeneralPath, on actor: LoopActor) {
        gateway = responder.gateway
        logger = responder.logger
        hasCrossOrigin = responder.configuration.crossOrigin != nil
        names = gateway.configuration.names
        shards = gateway.service.shardService
        routing = shards?.routing
        eventLoop = actor.eventLoop
        self.general = general
        self.actor = actor
    }

    /// The caller must not use the exchange afterwards.
    @inline(__always)
    func start(from connection: GatewayContext, for owner: any ExchangeOwner) {
        start(from: connection.peer, connection.knownKey, for: owner)
    }

    func start(from peer: IPAddress?, _ knownKey: KnownKey?, for owner: any ExchangeOwner) {
        (self.owner, self.peer, self.knownKey) = (owner, peer, knownKey)
        inFlight.begin("HTTP")
        guard !request.isUnusual, request.target.count <= gateway.configuration.targetByteCountMax,
            let target = ShortTarget(request), let credential
        else { return handOver() }
        kind = target.kind
        inFlight.set(route: kind.route.label)
        beginMeasuring()
        // The spans of a traced request follow its task.
        guard watch?.context == nil, kind == .score ? parseScore() : parseRead(target) else { return handOver() }
        let verdict = judge(credential)
        guard case .admitted(let admitted, let figures) = verdict else { return handOver(.judged(verdict)) }
        inFlight.identify(admitted)
        if kind == .score, pool!.busyCount > LoadShedder.quietCount || gateway.shedder.isAlert {
            ticket = gateway.shedder.admit(admitted, byteCount: request.body.count)
            if ticket == nil { return shed(admitted) }
        }
        if kind == .score, !takesScore(of: admitted) { return handOver(.judged(verdict)) }
        guard let caller = gateway.gatekeeper.resolved(admitted, isReading: kind != .score) else {
            return kind == .score ? accountCheck.start(for: self, admitted, figures) : handOver(.judged(verdict))
        }
        guard kind == .score || takesRead(of: caller) else { return handOver(.judged(verdict)) }
        proceed(as: caller, figures)
    }

    private func shed(_ caller: Caller) {
        (self.caller, figures) = (caller, nil)
        replyWithOverload()
    }

    func proceed(as caller: Caller, _ figures: RateFigures?) {
        (self.caller, self.figures) = (caller, figures)
        do {
            if kind == .score { try submit(for: caller) } else { try ask(for: caller) }
        } catch {
            fail(error)
        }
    }

    func reset() {
        inFlight.end()
        if let watch {
            watch.stop()
            if kind == .score { spareWatches.score = watch } else { spareWatches.read = watch }
        }
        ticket = nil
        request.removeAll()
        json.removeAll(keepingAtMost: 16 << 10)
        if kind != .score { read.trim() } else if score.isList { score = ScoreState() }
        (pool, knownKey, watch, caller, startTime) = (nil, nil, nil, nil, nil)
    }

    func setKey(id: UnsafeRawBufferPointer, of caller: Caller) {
        if id.equals(text: key.id), key.project == caller.project.text { return }
        board = pool!.boards.board(id, in: caller.project.text)
        key = board.key
    }

    /// Gives the exchange to its shard. Returns false if another node has that.
    func enqueue() -> Bool {
        guard let shards else { return false }
        let place = board.place(among: shards)
        if let routing, !routing.isLocal(place, forRead: kind != .score) { return false }
        shards.enqueue(self, at: place)
        return true
    }

    /// Where work for another key runs; nil if another node owns it.
    func shard(of key: LeaderboardKey) -> (any SortedSetService, ShardPlace)? {
        guard let shards else { return nil }
        let place = pool!.boards.board(key).place(among: shards)
        return routing?.isLocal(place, forRead: false) ?? true ? (shards, place) : nil
    }

    private func beginMeasuring() {
        if gateway.configuration.accessLog != nil { startTime = .now() }
        guard let stopwatch = Stopwatch() else { return }
        if kind == .score { swap(&watch, &spareWatches.score) } else { swap(&watch, &spareWatches.read) }
        if let watch {
            watch.restart(stopwatch, traceparent: request[.traceparent]?.text)
        } else {
            watch = RequestWatch.begin(
                request.method.general, traceparent: request[.traceparent]?.text,
                isSecure: gateway.configuration.listener.certificate != nil)
        }
        watch?.route = kind.route
    }

    /// Nil if it is missing or has an unusual form.
    private var credential: UnsafeRawBufferPointer? {
        if let key = request[.apiKey] { return key }
        guard let value = request[.authorization], value.count > 7, value.part(0..<7).matches("bearer ") else {
            return nil
        }
        let token = value.part(from: 7)
        return token.offset(of: " ") == token.count ? token : nil
    }

    private func judge(_ credential: UnsafeRawBufferPointer) -> Gatekeeper.Verdict {
        var country: CountryCode?
        client = peer
        if let peer, gateway.configuration.trustedProxies.contains(peer) {
            client = gateway.configuration.trustedProxies.client(
                behind: peer, forwardedFor: request[.forwardedFor]?.text, forwarded: request[.forwarded]?.text)
            if let name = gateway.configuration.countryHeader, let value = request.onlyValue(of: name) {
                country = CountryCode(value.text)
            }
        }
        let route = kind.route
        let access = AccessRequest(
            credential: nil, address: client, scope: route.scope!, country: country, known: knownKey,
            exemption: route.exemption)
        return gateway.gatekeeper.judge(
            credential: credential, project: request[.project], leaderboard: kind == .score ? nil : read.id.bytes,
            access)
    }

    // MARK: Ending

    func end(with reply: Reply) {
        owner.take()!.send(reply, tag: tag)
        pool!.give(self)
    }

    /// Ends an admitted request with an error.
    func fail(_ error: any Error) { handOver(.handled(caller, figures, .failure(error))) }

    /// Has the general path start again. Precondition: no signature was checked, and nothing has changed.
    func handOverAdmitted() { handOver(.judged(.admitted(caller, figures))) }

    func handOver(_ handover: Handover? = nil) {
        var context = GatewayContext(address: peer)
        (context.knownKey, context.watch, context.startTime, context.handover) = (knownKey, watch, startTime, handover)
        (context.body, context.inFlight) = (ByteBuffer(bytes: request.body), inFlight)
        // The context may outlive the request, so its watch can't be reused.
        watch = nil
        context.ticket = ticket
        // With a capture list, the closure would leave the event loop for the global executor.
        let handed = context
        actor.run {
            self.inFlight.adoptTask()
            return try await self.general(Request(self.request, body: handed.body), handed)
        } then: { result in
            do {
                self.end(with: try result.get())
            } catch {
                self.logger?.error("request failed: \(error)")
                self.end(with: Response(status: .internalServerError))
            }
        }
    }

    private func end(with response: Response) {
        owner.take()!.send(response, tag: tag)
        pool!.give(self)
    }
}

extension ShardRouting {
    fileprivate func isLocal(_ place: ShardPlace, forRead isRead: Bool) -> Bool {
        if owner(at: place) == nil { return true }
        // A read that goes to the owner is counted on its way there.
        return isRead && owner(at: place, forReads: 0) == nil && owner(at: place, forReads: 1) == nil
    }
}
