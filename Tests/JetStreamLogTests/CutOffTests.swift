import JetStreamSupport
import Leaderboards
import StoragePorts
import TestSupport
import Testing

@testable import NATS

extension RealServers {
    /// The routes between the servers are cut, but their clients stay connected.
    @Suite("An isolated log server", .timeLimit(.minutes(4)))
    struct CutOff {
        @Test(
            "It answers with its old data, which nodes never consider newer than it is; its clients leave",
            arguments: [false, true])
        func cutOff(isLeader: Bool) async throws {
            let cluster = try await JetStreamCluster.relayed()
            defer { cluster.stop() }
            let options = cluster.options()
            let log = try await cluster.open(options)
            var writer = Writer(shard: 1)
            for _ in 0..<5 { try await writer.append([1], to: log) }
            try await cluster.waitUntilCurrent(log)
            let leader = try #require(await cluster.leader(of: log))
            let index = try #require(cluster.servers.firstIndex { ($0.name == leader.name) == isLeader })
            let lonely = cluster.servers[index]
            // A client that knows only this server, and one that knows others.
            let bound = try await cluster.open(cluster.options(options, through: lonely.address))
            _ = try await eventually("it is used") { () -> Bool? in
                guard let server = await log.replicas.main.server()?.address else { return nil }
                if server == lonely.address { return true }
                log.replicas.main.move(from: server, to: lonely.address, because: "the test wants it")
                return nil
            }
            cluster.relays!.connect(index, false)

            // Clients that are connected to this server continue.
            try await writer.append([2], to: log)
            let last = try #require(writer.last)
            let acknowledgedAt = ContinuousClock.now
            var answerCount = 0
            _ = try await eventually("the server answers for itself", within: .seconds(90)) {
                let askedAt = ContinuousClock.now
                if let end = try? await bound.end(), end.last ?? .start < last {
                    #expect(askedAt - end.age <= acknowledgedAt, "it says that it had all \(end.age) ago")
                }
                let info = try? await bound.reader.streamInfo()
                if let info, info.cluster?.leader ?? "" == "", info.state?.last_seq ?? .max < last.value {
                    answerCount += 1
                }
                return answerCount >= 5 ? true : nil
            }
            await #expect(throws: ReadError.self) { try await bound.end() }
            #expect(await bound.reader.lastEntries(of: [ShardID(1)]).isEmpty)

            _ = try await eventually("it is left") {
                let end = try? await log.end()
                let server = await log.replicas.main.server()?.address
                return server != nil && server != lonely.address && end?.last == last ? true : nil
            }
            try await writer.append([3], to: log)
            cluster.relays!.connect(index, true)
            _ = try await eventually("it is one of them again", within: .seconds(60)) {
                try? await bound.end().last == writer.last ? true : nil
            }
            await bound.close()
            await log.close()
        }

        @Test("If the leader loses its route to one replica, the server that has both routes takes the lead")
        func brokenRoute() async throws {
            let cluster = try await JetStreamCluster.relayed()
            defer { cluster.stop() }
            let log = try await cluster.open(cluster.options())
            var writer = Writer(shard: 1)
            try await writer.append([1], to: log)
            try await cluster.waitUntilCurrent(log)
            let leader = try #require(await cluster.leader(of: log))
            let index = try #require(cluster.servers.firstIndex { $0.name == leader.name })
            cluster.relays!.connect(index, to: (index + 1) % 3, false)
            _ = try await eventually("the middle one leads", within: .seconds(90)) {
                let server = try? await log.reader.leadership().server
                return server == cluster.servers[(index + 2) % 3].name ? true : nil
            }
            try await writer.append([2], to: log)
            let ends = [leader.name, cluster.servers[(index + 1) % 3].name].sorted()
            _ = try await eventually("the route is named") {
                await log.brokenLinks() == [.route(ends[0], ends[1])] ? true : nil
            }
            await log.close()
        }

        @Test("The ends of more shards than a server tells at once are found")
        func manyShards() async throws {
            let cluster = try await sharedCluster.value
            let log = try await cluster.open()
            var expected: [ShardID: LogPosition] = [:]
            for shard in Array(0..<1030) + [4095] {
                var writer = Writer(shard: shard)
                try await writer.append([7], to: log)
                expected[ShardID(UInt16(shard))] = writer.last
            }
            try await cluster.waitUntilCurrent(log)
            #expect(try await eventually("the ends are told") { try? await log.reader.ends(choice: 0) } == expected)
            await log.close()
        }

        @Test("The ends of shards are requested in parts that fit into a reply")
        func parts() async throws {
            let cluster = try await sharedCluster.value
            let log = try await cluster.open()
            var expected: [ShardID: LogPosition] = [:]
            for shard in 0..<12 {
                var writer = Writer(shard: shard)
                for _ in 0...shard % 3 { try await writer.append(Array(repeating: 7, count: 3000), to: log) }
                expected[ShardID(UInt16(shard))] = writer.last
            }
            try await cluster.waitUntilCurrent(log)
            _ = try await eventually("there is a connection") { try? await log.reader.ends(choice: 0) }
            let (messages, outcome) = await log.reader.askMany(
                JetStreamAPI.GetRequest(max_bytes: 10_000, multi_last: [log.group.subjects]), 0)
            guard case .reply(let end) = outcome else {
                Issue.record("\(outcome)")
                return
            }
            // Only the end of the reply says that there is more.
            #expect(messages.count < 12 && end.headers.number("Nats-Num-Pending") == UInt64(12 - messages.count))
            for choice in 0..<4 {
                // Some connections are only opened now.
                let ends = try await eventually("there is connection \(choice)") {
                    try? await log.reader.ends(choice: choice, answerByteCount: 10_000)
                }
                #expect(ends == expected)
            }
            #expect(await log.lastPositions() == expected)
            let empty = try await cluster.open()
            #expect(try await eventually("there is a connection") { try? await empty.reader.ends(choice: 0) } == [:])
            await empty.close()
            await log.close()
        }

        @Test("A leader is as current as its last contact with a majority; a peer without contact doesn't count")
        func ages() {
            func age(_ actives: Int64?..., count: Int = 3) -> Duration? {
                let peers = actives.map { JetStreamAPI.StreamInfo.Peer(name: "p", active: $0, current: true) }
                return JetStreamAPI.StreamInfo.Cluster(leader: "l", replicas: peers).leaderAge(ofReplicas: count)
            }
            #expect(age(5, 900) == .nanoseconds(5))
            #expect(age(0, 900) == .nanoseconds(900))
            #expect(age(0, 0) == nil && age(nil, nil) == nil && age() == nil)
            #expect(age(1, 2, 3, 4, count: 5) == .nanoseconds(2))
            #expect(age(count: 1) == .zero)
        }
    }
}
