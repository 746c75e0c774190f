import Foundation

/// A client of a Laurel server. It keeps its connections, so make one and share it.
public final class Laurel: Sendable {
    public struct Options: Sendable {
        public var tries = 3
        /// The longest pause before the first retry, doubled for each further one.
        public var delay = Duration.milliseconds(200)
        /// For each try.
        public var timeout = Duration.seconds(10)
        /// For all tries together.
        public var deadline = Duration.seconds(30)
        /// The pause between polls of a live board that gets no stream.
        public var poll = Duration.seconds(10)
        /// If the project wants scores signed: returns the HMAC-SHA256 of a message under its submit secret.
        public var sign: (@Sendable (Data) -> Data)?
        /// The project's ID, for tokens without a `prj` claim.
        public var project: String?

        public init() {}
    }

    /// Nil unless the client was made with one.
    public let queue: ScoreQueue?
    let session: Session
    private let liveBoards: LiveBoards

    /// - Parameters:
    ///   - url: such as `https://scores.example`, without `/v1`
    ///   - key: an API key, for servers
    ///   - token: fetches a player's token: for the first request, and whenever the server refuses the last one
    public init(
        url: String, key: String = "", options: Options = Options(), queue: ScoreQueue.Options? = nil,
        token: (@Sendable () async throws -> String)? = nil
    ) {
        let session = Session(url: url, credential: Credential(key: key, fetch: token), options: options)
        self.session = session
        liveBoards = LiveBoards(session)
        self.queue = queue.map { ScoreQueue(session, $0) }
    }

    /// A client for a game without a server. It can read rankings at once, and submit after `signIn`.
    ///
    /// - Parameter store: keeps the guest's device secret. It can be the queue's store.
    public init(
        url: String, publishableKey: String, store: any QueueStore, options: Options = Options(),
        queue: ScoreQueue.Options? = nil
    ) {
        var session = Session(url: url, credential: Credential(key: publishableKey, fetch: nil), options: options)
        session.account = Account(anonymous: session, store: store)
        self.session = session
        liveBoards = LiveBoards(session)
        self.queue = queue.map { ScoreQueue(session, $0) }
    }

    public func leaderboard(_ id: String) -> Leaderboard {
        Leaderboard(id: id, session: session, liveBoards: liveBoards)
    }

    /// Calls any route. A string is sent as it is. Returns JSON as the server wrote it, the text of an export,
    /// an attachment in base64, or null.
    @discardableResult
    public func request(_ method: String, _ path: String, _ body: JSON? = nil, headers: [String: String] = [:])
        async throws -> JSON
    {
        try await session.request(
            Request(method, path, body: try body.map { try $0.string ?? $0.text() }, headers: headers))
    }

    /// Follows any live route until the loop is left. Events are named `page`, `me` or `overtaken`. The newest 1000 wait for a slow reader.
    public func events(_ path: String, onWaiting: (@Sendable (LaurelError) -> Void)? = nil) -> AsyncThrowingStream<
        (name: String, data: JSON), any Error
    > {
        AsyncThrowingStream(keeping: 1000) { [session] yield in
            try await session.watch(path, onWaiting: onWaiting) { yield(($0, $1)) }
        }
    }

    /// Ends the queue's work. Queued scores stay in their store.
    public func close() async { await queue?.close() }
}
