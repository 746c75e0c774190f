import JetStreamSupport
import Leaderboards
import NIOCore
import ShardModel
import StoragePorts
import Synchronization
import TestSupport
import Testing

@testable import NATS

/// What a selective reader has delivered when it first claims to be complete through `end`.
///
/// - Parameter meanwhile: called after each step
func follow(
    _ shards: [UInt16], of log: StreamLog, from position: LogPosition = .start, through end: LogPosition,
    meanwhile: @escaping @Sendable (LogProgress, ShardSelection) async -> Void = { _, _ in }
) async throws -> [LogEntry] {
    let selection = ShardSelection()
    selection.shards = Set(shards.map { ShardID($0) })
    let (steps, continuation) = AsyncThrowingStream<LogProgress, any Error>.makeStream()
    return try await withThrowingTaskGroup(of: Void.self) { group in
        group.addTask {
            do {
                try await log.follow(selection, from: position) { step in
                    await meanwhile(step, selection)
                    continuation.yield(step)
                }
            } catch { continuation.finish(throwing: error) }
        }
        defer { group.cancelAll() }
        var entries: [LogEntry] = []
        for try await step in steps {
            entries += step.entries
            if step.next > end { break }
        }
        return entries
    }
}

extension RealServers {
    @Suite("Selective reading")
    struct Following {
        /// Shards 1 to 3 append in turn, so that shard n has the positions n, n + 3 and so on.
        private func withLog(rounds: Int, _ body: (StreamLog, [Writer]) async throws -> Void) async throws {
            let log = try await sharedCluster.value.open()
            var writers = (1...3).map { Writer(shard: $0) }
            for index in 0..<3 * rounds { try await writers[index % 3].append([1], to: log) }
            try await body(log, writers)
            await log.close()
        }

        @Test("A reader gets each record of its shards once and in order, and passes those of others")
        func selected() async throws {
            try await withLog(rounds: 4) { log, _ in
                let read = try await follow([1, 2, 9], of: log, through: LogPosition(12))
                let positions = Dictionary(grouping: read, by: \.record.shard.number).mapValues {
                    $0.map(\.position.value)
                }
                #expect(positions == [1: [1, 4, 7, 10], 2: [2, 5, 8, 11]])
            }
        }

        @Test("Records that are appended between two polls are all delivered")
        func backfill() async throws {
            try await withLog(rounds: 1) { log, writers in
                let read = try await follow([1], of: log, through: LogPosition(8)) { step, _ in
                    guard step.entries.first?.record.number == 1 else { return }
                    var writer = writers[0]
                    for _ in 0..<5 { await #expect(throws: Never.self) { try await writer.append([2], to: log) } }
                }
                #expect(read.map(\.record.number) == [1, 2, 3, 4, 5, 6])
            }
        }

        @Test("A poll doesn't count for a shard that was selected during it", arguments: [false, true])
        func growing(toAll: Bool) async throws {
            try await withLog(rounds: 1) { log, _ in
                let read = try await follow([1], of: log, through: LogPosition(3)) { _, selection in
                    selection.shards = toAll ? nil : [ShardID(1), ShardID(2)]
                }
                #expect(Set(read.map(\.position.value)) == (toAll ? [1, 2, 3] : [1, 2]))
            }
        }

        @Test("Heads are complete over several pages and requests, and say how far the replica really is")
        func heads() async throws {
            try await withLog(rounds: 2) { log, _ in
                let shards = (0..<UInt16(1026)).reversed().map { ShardID($0) }
                let heads = try await eventually("a current replica") {
                    let heads = try? await log.reader.heads(of: shards, from: 1, choice: 0, answerByteCount: 1)
                    return heads?.through == 6 ? heads : nil
                }
                #expect(heads.messages.values.map(\.sequence).sorted() == [4, 5, 6])
                // For this reader, every replica is behind.
                let behind = try await log.reader.heads(of: [ShardID(1)], from: 100, choice: 0)
                #expect(behind.messages.isEmpty && behind.through <= 6)
            }
        }

        @Test("Claims are broadcast, and scores aren't")
        func broadcast() async throws {
            try await withLog(rounds: 1) { log, writers in
                // NATS doesn't send a client its own messages.
                let other = try await sharedCluster.value.open(log.options)
                let heard = Mutex<[LogEntry]>([])
                let hear: @Sendable (LogEntry) async -> Void = { entry in heard.withLock { $0.append(entry) } }
                var writer = writers[0]
                try await withThrowingTaskGroup(of: Void.self) { group in
                    group.addTask { await other.listenForOwners(hear) }
                    defer { group.cancelAll() }
                    var claims: [LogPosition] = []
                    let entries = try await eventually("two claims are heard") {
                        try await writer.append([2], to: log)
                        writer.last = try await log.append(writer.chain.next([], kind: .claim), after: writer.last)
                        claims.append(writer.last!)
                        return heard.withLock { $0.count >= 2 ? $0 : nil }
                    }
                    #expect(Set(entries.map(\.position)).isSubset(of: claims))
                }
                await other.close()
            }
        }
    }
}

@Suite("The condition of a replica")
struct ReplicaConditionTests {
    @Test(
        "A replica is missing when it is offline, silent or far behind, but not when the others were faster",
        arguments: [
            (#""current":true,"active":900000000"#, false),
            (#""current":false,"active":2000000,"lag":2"#, false),
            (#""current":false,"active":2000000,"lag":1001"#, true),
            (#""current":false,"active":4000000000,"lag":2"#, true),
            (#""current":false,"active":0,"lag":2"#, true),
            (#""current":true,"active":2000000,"offline":true"#, true),
        ])
    func missing(fields: String, isMissing: Bool) {
        let peer = JetStreamAPI.decode(
            JetStreamAPI.StreamInfo.Peer.self, ByteBuffer(string: #"{"name":"a",\#(fields)}"#))
        #expect(peer?.condition.isMissing == isMissing)
    }
}
