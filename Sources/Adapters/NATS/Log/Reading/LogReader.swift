internal import Leaderboards
internal import NIOCore
internal import ShardModel
internal import StoragePorts

/// Asks replicas for records. Any of them may be behind or damaged; the callers decide what follows from an answer.
struct LogReader: Sendable {
    let group: LogGroup
    let replicas: ReplicaSet
    let options: StreamLogOptions
    let witness: Witness
    let notice: @Sendable (StreamLogNotice) -> Void
    let tailBatches = TailBatches()
    let alarm = PollAlarm()
    let contact = StreamContact()

    /// Why there was no usable answer.
    struct Trouble: Error, Hashable {
        let reason: String
        var isClosed = false
    }

    static let timeout: Duration = .seconds(2)

    /// Enough questions to reach all replicas: the chance that all of them go to the same one of three is 1 in 177,147.
    var askCount: Int { options.replicas == .oneForTests ? 1 : 12 }

    static let batchCount = 256
    /// Size of a reply; the last record may exceed it. A server disconnects clients for which it has to buffer too
    /// much.
    static let batchByteCount = 4 << 20

    // MARK: Single answers

    /// One replica's records of a subject, which may have wildcards, from a sequence on.
    func batch(
        from sequence: UInt64, subject: String, count: Int = LogReader.batchCount, choice: Int
    ) async throws(Trouble) -> [StoredMessage] {
        let request = JetStreamAPI.GetRequest(
            seq: max(sequence, 1), next_by_subj: subject, batch: count, max_bytes: Self.batchByteCount)
        let (messages, outcome) = await askMany(request, choice)
        switch outcome {
        case .reply(let end) where end.status == 204: return messages
        case .reply(let end) where end.status == 404: return []
        // Messages that came before the reply broke off are valid.
        default:
            if !messages.isEmpty { return messages }
            throw Trouble(outcome)
        }
    }

    func askMany(
        _ request: JetStreamAPI.GetRequest, _ choice: Int
    ) async -> (messages: [StoredMessage], outcome: RequestOutcome) {
        let (parts, outcome) = await replicas.connection(choice).requestMany(directGet(request))
        return (parts.compactMap { StoredMessage($0) }, outcome)
    }

    func directGet(_ request: JetStreamAPI.GetRequest, within time: Duration = LogReader.timeout) -> Request {
        Request(subject: JetStreamAPI.directGet + group.stream, payload: request.payload, timeout: time)
    }

    /// Repeats the request during an election, since the new leader never sees those that were sent before.
    private func sendToLeader(_ request: Request, by connection: NATSConnection? = nil) async -> RequestOutcome {
        let connection = connection ?? replicas.main
        guard contact.isSilent else { return await connection.request(request) }
        return await connection.request(request, repeatingEvery: .milliseconds(550))
    }

    /// The leader's record. Nil if it has none.
    func askLeader(_ request: JetStreamAPI.GetRequest) async throws(Trouble) -> StoredMessage? {
        let (subject, payload) = (JetStreamAPI.get + group.stream, request.payload)
        let outcome = await sendToLeader(Request(subject: subject, payload: payload, timeout: Self.timeout))
        guard let reply = outcome.decoded(as: JetStreamAPI.GetReply.self) else { throw Trouble(outcome) }
        if let stored = reply.message { return StoredMessage(stored) }
        if reply.error?.err_code == JetStreamAPI.Problem.messageNotFound { return nil }
        throw Trouble(reason: reply.error?.text ?? "the reply has no message")
    }

    /// A server's view of the stream, which may be outdated: see `leadership`.
    ///
    /// - Parameters:
    ///   - domain: JetStream domain of the stream; nil for this one
    ///   - connection: to the server to ask; nil for the current one
    func streamInfo(
        in domain: String? = nil, by connection: NATSConnection? = nil, within time: Duration = LogReader.timeout
    ) async throws(Trouble) -> JetStreamAPI.StreamInfo {
        let api = domain.map { JetStreamAPI.info.replacing("$JS.API.", with: "$JS.\($0).API.") } ?? JetStreamAPI.info
        let outcome = await sendToLeader(Request(subject: api + group.stream, timeout: time), by: connection)
        let info = outcome.decoded(as: JetStreamAPI.StreamInfo.self)
        if domain == nil, info != nil || time >= Self.timeout { contact.note(info) }
        guard let info else { throw Trouble(outcome) }
        if let error = info.error { throw Trouble(reason: error.text) }
        return info
    }

    /// The stream's state according to its leader. Retries like `insist`.
    func state() async -> JetStreamAPI.StreamInfo.State? {
        await insist { () throws(Trouble) in try await leadership().state }
    }

    // MARK: Asking again

    /// Gives a replica time to catch up, or an election time to end.
    func pause() async { try? await Task.sleep(for: .milliseconds(Int.random(in: 5...20))) }

    /// Retries until there is an answer. Nil once the log is closed or the task is cancelled.
    func insist<Value>(_ body: () async throws(Trouble) -> Value) async -> Value? {
        while !Task.isCancelled {
            do throws(Trouble) {
                return try await body()
            } catch {
                if error.isClosed { return nil }
            }
            await pause()
        }
        return nil
    }

    /// `askLeader`, with the retries of `insist`.
    func insistOnLeader(_ request: JetStreamAPI.GetRequest) async -> StoredMessage?? {
        await insist { () throws(Trouble) in try await askLeader(request) }
    }

    // MARK: What follows a record

    /// What follows the record at `expected`. Asks the replicas in turn and then the leader, until one of them has
    /// something or `regressionPatience` is over. If nothing is known to follow, each is asked only once.
    func firstRecord(
        of shard: ShardID, after expected: UInt64, through sequence: UInt64, mine: ChainHash
    ) async -> AppendResolution.ReadBack {
        let subject = group.subject(of: shard)
        let end = ContinuousClock.now + options.regressionPatience
        var damagedCount = 0
        var choice = 0
        while true {
            do throws(Trouble) {
                let found =
                    choice < replicas.count
                    ? try await batch(from: expected + 1, subject: subject, count: 1, choice: choice).first
                    : try await askLeader(JetStreamAPI.GetRequest(seq: expected + 1, next_by_subj: subject))
                switch found?.entry(in: group) {
                case .success(let entry)?:
                    if entry.hash == mine { return .mine(entry.position.value) }
                    return .other(last: max(sequence, entry.position.value))
                // Not written by this node, whose records all have this version.
                case .failure(let problem)? where problem.newerRecordOf != nil:
                    return .other(last: max(sequence, found?.sequence ?? 0))
                case .failure(let problem)?:
                    damagedCount += 1
                    notice(.replicaDamaged(problem.description))
                    if damagedCount >= askCount { return .damaged("after \(expected): \(problem)") }
                case nil: break
                }
            } catch {
                if error.isClosed { return .nothing }
            }
            choice += 1
            if choice > replicas.count {
                choice = 0
                if sequence <= expected || ContinuousClock.now > end || Task.isCancelled { return .nothing }
                await pause()
            }
        }
    }
}

extension LogReader.Trouble {
    init(_ outcome: RequestOutcome) {
        switch outcome {
        case .closed: self.init(reason: "the log is closed", isClosed: true)
        case .reply(let message): self.init(reason: "status \(message.status ?? 0) \(message.headers.statusText)")
        default: self.init(reason: outcome.failureText)
        }
    }
}
