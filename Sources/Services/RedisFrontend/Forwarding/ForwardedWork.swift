internal import Leaderboards
internal import NIOCore
import NodeCalls
internal import RedisProtocol
internal import ShardEngine

/// Commands from a client of another node, run on the shard of their keys like those of this node's clients. Commands
/// for which one step has no room are not run and get no reply.
///
/// Sendable because only its current holder accesses it.
final class ForwardedWork: ShardWork, @unchecked Sendable {
    typealias Ended = @Sendable (Result<CommandReplies, ServiceError>) -> Void

    let project: String
    let isChanging: Bool
    let pipelinedCount: Int
    /// Nil once only the replies are left.
    private var part: ShardBatch?
    private var replies: CommandReplies?
    private var isPaused = false
    /// How many records have some of its commands already.
    private var roundCount = 0
    /// Keeps a call well within its timeout.
    private static let roundCountMax = 8
    private let service: any SortedSetService
    private let ended: Ended

    init(_ part: ShardBatch, _ service: any SortedSetService, _ ended: @escaping Ended) {
        (project, isChanging, pipelinedCount) = (part.project, part.isChanging, part.pipelinedCount)
        self.service = service
        self.part = part
        self.ended = ended
    }

    var operation: String { "forwarded Redis commands" }
    var cost: Int { part?.cost ?? 1 }
    var isBulk: Bool { part?.isBulk ?? false }
    func touches(_ isMeant: (LeaderboardKey) -> Bool) -> Bool { part?.touches(isMeant) ?? false }
    func missing(in shard: Shard) -> [MissingPiece] { part?.missing(in: shard) ?? [] }

    func run(_ step: ShardStep, into record: inout RecordBuilder) {
        guard let part else { return }
        part.run(step, into: &record)
        isPaused = step.slice?.isPaused == true
        // Frees the commands while they are in the CPU's cache, instead of after the append.
        if part.isDone, part.scripts == nil, roundCount == 0 { (replies, self.part) = (part.repliesSoFar, nil) }
    }

    func finish(_ result: Result<LogPosition, ServiceError>) {
        guard let part else { return ended(result.map { _ in replies! }) }
        switch result {
        case .success where part.doneCount == 0:
            // The first command is a script that needs another key or more time.
            return part.startRound(as: self, service)
        case .success where isPaused && roundCount < Self.roundCountMax:
            // The sender would have to send all other commands again for each time slice.
            roundCount += 1
            part.keepRound()
            return service.enqueue(self, at: part.place)
        case .success: break
        case .failure(let error):
            if roundCount == 0 { return ended(.failure(error)) }
            part.discardRound()
            if error.isFinal(isRepeatable: !isChanging) { part.fail(error) }
        }
        ended(.success(part.repliesSoFar))
    }
}

extension CommandsRequest {
    /// Prepares the commands for the shard of their keys; nil if none has a key.
    func part(
        _ service: any SortedSetService, _ configuration: RedisConfiguration, _ keys: KeyCache
    ) throws(ServiceError) -> ShardBatch? {
        let batch = try batch(configuration)
        var replies = ReplyWriter(version: version)
        replies.buffer.reserveCapacity(8 * batch.count)
        let part = ShardBatch(
            at: ShardPlace(index: 0), project: project, batch, replies: replies,
            replyByteCountMax: configuration.replyByteCountMax)
        part.keepsEnds = true
        part.reserve(batch.count)
        var place: ShardPlace?
        var last: KeyReference?
        var isScattered = false
        func note(_ other: ShardPlace) {
            if let place, place != other { isScattered = true } else { place = other }
        }
        keys.refresh()
        // The sender may not have heard of a division. It sends the commands for other shards again.
        batch.withContents { bytes, contents in
            for index in batch.indices {
                var direct = PipelineCommand.parse(contents[index], in: bytes)
                direct?.command.index = Int32(index)
                if let (command, key) = direct, command.kind == .value {
                    note(keys.place(of: bytes[key], project: project))
                    if isScattered { break }
                    part.add(command, nil)
                    continue
                }
                if let (command, key) = direct, let reference = keys.reference(bytes[key], project: project) {
                    note(reference.place)
                    if isScattered { break }
                    // Consecutive commands on the same key run together.
                    part.add(command, reference === last ? nil : reference)
                    last = reference
                    continue
                }
                do throws(CommandError) {
                    let command = try PreparedCommand(Arguments(batch[index]), project: project)
                    for key in command.keys { note(service.place(of: key)) }
                    if isScattered { break }
                    part.add(command)
                } catch {
                    part.add(answer: ByteBuffer(error))
                }
            }
        }
        if isScattered, part.commands.isEmpty { throw .keysAreScattered }
        guard let place else { return nil }
        part.prepare(at: place, project: project, version: version)
        return part
    }
}

extension ServiceError {
    static let keysAreScattered = ServiceError.unavailable("keys of one request lie in different places", retryAfter: 1)
}
