import AsyncIO
import JetStreamSupport
import Leaderboards
import ShardModel
import StoragePorts
import TestSupport
import Testing

@testable import NATS

extension RealServers {
    @Suite("Shortcuts of lookups and appends")
    struct Shortcuts {
        @Test("Simultaneous lookups find each shard's last record, with a fraction of the requests")
        func batchedTails() async throws {
            let cluster = try await sharedCluster.value
            let options = cluster.options()
            let owner = try await cluster.open(options)
            var writers = (1...200).map { Writer(shard: $0) }
            for index in Array(writers.indices) + [3, 3, 70] { try await writers[index].append([1], to: owner) }
            let proxy = try await FaultProxy(to: cluster.servers[0].port)
            let heir = try await cluster.open(
                cluster.options(options, through: ServerAddress(host: "127.0.0.1", port: proxy.port)))

            var before = proxy.byteCounts.requests
            for shard in 1...10 { #expect(try await heir.tail(of: ShardID(UInt16(shard))) != nil) }
            let costAlone = (proxy.byteCounts.requests - before) / 10
            before = proxy.byteCounts.requests
            // Shard 0 has no record.
            let tails = try await (0...UInt16(200)).concurrentMap { try await heir.tail(of: ShardID($0)) }
            #expect(tails.map { $0?.position } == [nil] + writers.map(\.last))
            #expect(proxy.byteCounts.requests - before < 200 * costAlone * 2 / 3)

            await heir.close()
            await owner.close()
            await proxy.close()
        }

        @Test("A batch doesn't hide that the log ends before a known record")
        func batchBehindWitness() async throws {
            let cluster = try await sharedCluster.value
            let log = try await cluster.open(cluster.options { $0.readPatience = .milliseconds(200) })
            var writers = (0..<20).map { Writer(shard: $0) }
            for index in writers.indices { try await writers[index].append([1], to: log) }
            let lost = writers[19].chain.next([2])
            let record = try lost.bytes.withUnsafeBytes { try LogRecord.decode($0).record }
            log.witness.note(LogEntry(position: LogPosition(99), record: record, hash: lost.hash))
            let tails = await (0..<UInt16(20)).concurrentResults { shard throws(ReadError) in
                try await log.tail(of: ShardID(shard))
            }
            #expect(throws: ReadError.self) { try tails[19].get() }
            await log.close()
        }

        @Test("Appends go straight to the leader, and back through the node's own server if that path breaks")
        func leaderPath() async throws {
            let cluster = try await sharedCluster.value
            let options = cluster.options()
            let direct = try await cluster.open(options)
            let leader = try await eventually("a leader") { await cluster.leader(of: direct) }
            let other = try #require(cluster.servers.first { $0.name != leader.name })
            let proxy = try await FaultProxy(to: leader.port)
            let path = ServerAddress(host: "127.0.0.1", port: proxy.port)
            let log = try await cluster.open(cluster.options(options, through: other.address, path))
            _ = try await eventually("a connection to the leader") {
                log.replicas.main.move(from: path, to: other.address, because: "the test needs another server")
                _ = try? await log.end()
                return log.replicas.toLeader
            }

            var writer = Writer(shard: 1)
            let before = proxy.byteCounts.requests
            try await writer.append([UInt8](repeating: 1, count: 10_000), to: log)
            #expect(proxy.byteCounts.requests - before > 10_000)

            proxy.treat(replies: .drop)
            try await writer.append([2], to: log)
            _ = try await log.end()
            #expect(log.replicas.toLeader == nil)
            try await writer.append([3], to: log)
            #expect(try await collect(direct.entries(from: .start)).map(\.record.number) == [1, 2, 3])

            await log.close()
            await direct.close()
            await proxy.close()
        }
    }
}
