import Foundation

/// The offline queue. Each score is a record of its own, so processes can share a store.
public actor ScoreQueue {
    /// A score stays in the queue until its handler has returned, so a handler may see it again after a crash.
    public struct Options: Sendable {
        public var store: any QueueStore
        /// The score wasn't entered, and won't be.
        public var onRefused: @Sendable (Item, LaurelError) throws -> Void
        /// The score was sent, and the server can no longer tell whether it arrived.
        public var onUncertain: @Sendable (Item) throws -> Void
        public var onSent: @Sendable (Item, Place) throws -> Void = { _, _ in }
        /// Why scores have to wait.
        public var onWaiting: @Sendable (any Error) -> Void = { _ in }
        /// If false, only `flush` sends.
        public var isAutomatic = true

        public init(
            store: any QueueStore, onRefused: @escaping @Sendable (Item, LaurelError) throws -> Void,
            onUncertain: @escaping @Sendable (Item) throws -> Void
        ) {
            self.store = store
            self.onRefused = onRefused
            self.onUncertain = onUncertain
        }
    }

    public struct Item: Sendable, Hashable {
        public let key: String
        /// The body of the request; null if the record is damaged.
        public let submission: JSON
    }

    private struct Record {
        let item: Item
        let sentAt: Date?
        let body: String
        var leaderboard: String? { item.submission["leaderboard"].string }
        var isUnassigned: Bool { item.submission.object?["user"] == JSON.null }
        var sendsAge: Bool { item.submission["age_ms"] != .null }
    }

    private static let countMax = 1000
    private let session: Session
    private var options: Options
    private var store: any QueueStore { options.store }
    private var running: Task<Void, Never>?
    private var flushing: Task<Void, any Error>?
    /// The latest time that the server can have given to any score sent so far, and to a settled one. Latency makes
    /// a score look newer, so the next one must not claim to be older than that.
    private var latestSent = Date.distantPast
    private var latestSettled = Date.distantPast
    /// Scores that wait for a fair share, each with the time of its next attempt. Later ones pass them.
    private var held: [String: (until: ContinuousClock.Instant, reason: LaurelError)] = [:]

    init(_ session: Session, _ options: Options) {
        self.session = session
        self.options = options
        Task { await wake() }
    }

    public var count: Int { get throws { try names().count } }

    /// Stores a score and returns its key. It is sent in the background.
    ///
    /// - Parameter user: by default the signed-in player, or the guest who signs in later
    @discardableResult
    public func submit(
        to leaderboard: String, user: String? = nil, score: some Numeric & LosslessStringConvertible & Sendable,
        at: Date? = nil,
        metadata: [String: JSON]? = nil, dimensions: [String: String] = [:], build: String? = nil,
        attachment: Data? = nil
    ) throws -> String {
        try checkSize(of: attachment)
        let json = submission(leaderboard, user, [score], at ?? .now, metadata, dimensions, build, attachment)
        return try add(json, sendsAge: at == nil)
    }

    /// The same with a score for each column.
    @discardableResult
    public func submit(
        to leaderboard: String, user: String? = nil, scores: [Score], at: Date? = nil, metadata: [String: JSON]? = nil,
        dimensions: [String: String] = [:], build: String? = nil, attachment: Data? = nil
    ) throws -> String {
        try checkSize(of: attachment)
        let json = submission(leaderboard, user, scores, at ?? .now, metadata, dimensions, build, attachment)
        return try add(json, sendsAge: at == nil)
    }

    /// Sends now. Returns when the queue is empty, or throws the reason why it isn't.
    public func flush() async throws {
        let task = flushing ?? Task { try await drain() }
        flushing = task
        try await task.sharedValue()
    }

    func close() {
        options.isAutomatic = false
        running?.cancel()
        flushing?.cancel()
    }

    func discard(scoresOf user: String) throws {
        let current = try session.account?.stored()["user"].string
        for name in try names() {
            let owner = try read(name)?.item.submission["user"].string ?? current
            if owner == user { try store.remove(name) }
        }
    }

    private func checkSize(of attachment: Data?) throws {
        guard let attachment, attachment.count > 1 << 20 else { return }
        throw LaurelError("too_long", "An attachment may have at most 1 MiB.")
    }

    private func add(_ submission: JSON, sendsAge: Bool) throws -> String {
        var submission = sendsAge ? submission.setting("age_ms", 0) : submission
        if submission["user"] == .null {
            guard let account = session.account else { throw LaurelError.notSignedIn }
            submission = try submission.setting("user", account.stored()["user"])
        }
        let body = try submission.text()
        let (names, key) = (try names(), randomKey())
        if names.count >= Self.countMax { try makeRoom(among: names) }
        let last = names.last.flatMap { Int64($0.prefix(10)) } ?? 0
        try store.write(String(format: "%010lld-", last + 1) + key, "0\n" + body)
        wake()
        return key
    }

    private func wake() {
        if options.isAutomatic, running == nil { running = Task { await run() } }
    }

    private func run() async {
        defer { running = nil }
        var failures = 0
        while (try? count) != 0, !Task.isCancelled {
            do { try await flush() } catch {
                if !Task.isCancelled { options.onWaiting(error) }
                if (error as? LaurelError)?.isShare == true {
                    repeat {
                        try? await Task.sleep(for: .seconds(1))
                    } while !Task.isCancelled && (try? count > 0 && due().isEmpty) == true
                    continue
                }
                try? await Task.sleep(
                    for: backoff(session.options.delay * 5, failures, atMost: .seconds(30), after: error))
                failures += 1
            }
        }
    }

    private func drain() async throws {
        defer { flushing = nil }
        var reached: Set<String> = []
        while case let names = try due(), !names.isEmpty {
            for name in names {
                if let record = try read(name), record.sentAt == nil, let id = record.leaderboard,
                    reached.insert(id).inserted
                {
                    try await describe(id)
                }
                try await assignUser(name)
                try await settle(name)
                latestSettled = latestSent
            }
        }
        for name in try names() { if let reason = held[name]?.reason { throw reason } }
        held = [:]
    }

    private func assignUser(_ name: String) async throws {
        guard try read(name)?.isUnassigned == true, let account = session.account else { return }
        if try account.stored()["user"].string == nil { _ = try await account.signIn() }
        guard let record = try read(name), record.isUnassigned else { return }
        guard let user = try account.stored()["user"].string else { throw LaurelError.notSignedIn }
        try rewrite(name, record.item.submission.setting("user", .string(user)), sentAt: nil)
    }

    /// A record marked with `age_ms` is sent with its age instead of its time, so the device's clock doesn't matter.
    private func send(_ record: Record, notBefore floor: Date) async throws -> Place {
        let (json, key) = (record.item.submission, record.item.key)
        guard record.sendsAge, let at = json["at"].date else {
            return try await session.submit(record.body.isEmpty ? "?" : record.body, key: key, sentAt: record.sentAt)
        }
        let age = max(0, Date.now.timeIntervalSince(max(at, floor)))
        defer { latestSent = max(latestSent, Date.now - age + 0.002) }
        let body = try json.setting("at", nil).setting("age_ms", .number(.integer(Int64(age * 1000)))).text()
        return try await session.submit(body, key: key, sentAt: record.sentAt)
    }

    private func rewrite(_ name: String, _ submission: JSON, sentAt: Date?) throws {
        try store.write(name, "\(Int64((sentAt?.timeIntervalSince1970 ?? 0) * 1000))\n" + submission.text())
    }

    private func settle(_ name: String) async throws {
        try Task.checkCancellation()
        guard let record = try read(name) else { return }
        if record.sentAt == nil {
            try store.write(name, "\(Int64(Date.now.timeIntervalSince1970 * 1000))\n" + record.body)
        }
        let place: Place
        do {
            place = try await send(record, notBefore: held[name] == nil ? latestSettled : .distantPast)
        } catch let error as LaurelError where error.isShare {
            held[name] = (.now + (error.retryAfter ?? .zero), error)
            // It hasn't counted, so its key can't be forgotten.
            if try read(name) != nil { try store.write(name, "0\n" + record.body) }
            return
        } catch let error as LaurelError where error.isFinal {
            switch error.code {
            case "time_in_future":
                try rewrite(name, record.item.submission.setting("at", nil), sentAt: nil)
                return try await settle(name)
            case _ where record.sendsAge && error.errors.contains(where: { $0.field.hasSuffix("age_ms") }):
                // Older servers only know `at`.
                try rewrite(name, record.item.submission.setting("age_ms", nil), sentAt: record.sentAt)
                return try await settle(name)
            case "limit_reached" where record.item.submission["attachment"] != .null:
                try rewrite(name, record.item.submission.setting("attachment", nil), sentAt: record.sentAt)
                return try await settle(name)
            case "idempotency_key_forgotten": try options.onUncertain(record.item)
            default: try options.onRefused(record.item, error)
            }
            return try store.remove(name)
        }
        try options.onSent(record.item, place)
        try store.remove(name)
    }

    /// Without a network this fails first, and the score stays unsent.
    private func describe(_ id: String) async throws {
        var columns: [JSON]?
        do {
            columns = try await session.request(Request("GET", "/v1/leaderboards/\(segment(id))"))["columns"].array
        } catch let error as LaurelError where error.isFinal || error.code == "missing_scope" {}
        let (best, isBest) = (try best(), columns?.allSatisfy { $0["operator"] == "best" } ?? false)
        if isBest != best.contains(id) {
            try store.write("best", best.symmetricDifference([id]).joined(separator: "\n"))
        }
    }

    private func makeRoom(among names: [String]) throws {
        let (error, best) = (LaurelError("queue_full", "\(Self.countMax) scores are waiting."), try best())
        for name in names {
            guard let record = try read(name), record.sentAt == nil, let id = record.leaderboard, best.contains(id)
            else { continue }
            try options.onRefused(record.item, error)
            return try store.remove(name)
        }
        throw error
    }

    private func best() throws -> Set<String> {
        Set(try store.read("best")?.split(separator: "\n").map(String.init) ?? [])
    }

    private func due() throws -> [String] {
        let now = ContinuousClock.now
        return try names().filter { held[$0]?.until ?? now <= now }
    }

    private func names() throws -> [String] {
        try store.names().filter { UInt64($0.prefix(10)) != nil && $0.dropFirst(10).first == "-" }.sorted()
    }

    private func read(_ name: String) throws -> Record? {
        guard let text = try store.read(name) else { return nil }
        let first = text.prefix { $0 != "\n" }
        let (time, body) = (Int64(first) ?? 0, String(text[first.endIndex...].dropFirst()))
        return Record(
            item: Item(key: String(name.dropFirst(11)), submission: JSON(parsing: Data(body.utf8))),
            sentAt: time > 0 ? Date(timeIntervalSince1970: Double(time) / 1000) : nil, body: body)
    }
}
