import ClusterTopology
import EventHistories
import Events
import InMemoryPorts
import Leaderboards
import NodeCalls
import ShardModel
import StoragePorts
import Testing

@testable import NodeRuntime

/// Logs that have lost acknowledged records, and operators who give those up.
@Suite("Accepted losses", .timeLimit(.minutes(20)))
struct LossTests {
    private let id = ShardID(0)

    private func place() -> ClusterPlace { ClusterPlace(shardCount: 1, checkpointAge: .seconds(4)) }

    private func sight(_ member: ClusterPlace.Member) async -> ShardSight? {
        await member.node.report(on: [0]).shards.first
    }

    private func haveLetGo(_ members: [ClusterPlace.Member]) async -> Bool {
        for member in members {
            guard let sight = await sight(member), sight.role == .vacant, sight.log.quarantine != nil else {
                return false
            }
        }
        return true
    }

    private func areAlike(_ members: [ClusterPlace.Member]) async throws -> Bool {
        var states: [NodeRuntime.ShardState] = []
        for member in members {
            guard let sight = await sight(member), sight.role != .vacant, !sight.isBehind,
                let state = try? await member.node.state(ofShard: 0)
            else { return false }
            states.append(state)
        }
        return states.allSatisfy { $0 == states[0] && $0.number > 0 }
    }

    private func holder(_ members: [ClusterPlace.Member]) async -> ClusterPlace.Member? {
        for member in members where await sight(member)?.role == .owner { return member }
        return nil
    }

    /// Ann has three points, all nodes have a checkpoint of that, and more records follow. Returns the last one.
    @discardableResult
    private func fill(_ place: ClusterPlace, _ members: [ClusterPlace.Member]) async throws -> LogTail {
        try await place.pass { await holder(members) != nil }
        let owner = await holder(members)!
        _ = try await owner.node.create(.a, .points())
        try await owner.node.add("ann", points: 3)
        try await place.pass { await hasCheckpoint(members, from: 3) }
        try await owner.node.add("bob", points: 5)
        try await place.pass { try await areAlike(members) }
        return try #require(try await place.records.tail(of: id))
    }

    private func hasCheckpoint(_ members: [ClusterPlace.Member], from number: UInt64) async -> Bool {
        for member in members {
            let found = try? await member.node.checkpoints(of: [0], verifying: false)
            guard let newest = found?.last, newest.number >= number else { return false }
        }
        return true
    }

    /// Damages the log, and waits until all nodes have let go of the shard by an order.
    private func lose(
        _ place: ClusterPlace, _ members: [ClusterPlace.Member], behind kept: LogTail, numbersAnew: Bool = true
    ) async throws -> LogTail {
        let end = try await damage(place, members, behind: kept, numbersAnew: numbersAnew)
        try await place.pass { place.orders.current().quarantines[id] != nil }
        try await place.pass { await haveLetGo(members) }
        return end
    }

    /// More is acknowledged, some of it in checkpoints. Then the log loses everything after `kept`.
    private func damage(
        _ place: ClusterPlace, _ members: [ClusterPlace.Member], behind kept: LogTail, numbersAnew: Bool = true
    ) async throws -> LogTail {
        let owner = await holder(members)!
        for _ in 0..<6 { try await owner.node.add("cleo") }
        let last = try #require(try await place.records.tail(of: id))
        try await place.pass { await hasCheckpoint(members, from: kept.number + 1) }
        for _ in 0..<6 { try await owner.node.add("cleo") }
        let end = try #require(try await place.records.tail(of: id))
        #expect(end.number > last.number)
        try await place.pass { try await areAlike(members) }
        // Gossip spreads it.
        await place.pass(.seconds(1))
        place.records.loseEnd(of: id, behind: kept.number, numbersAnew: numbersAnew)
        // The owner finds out by writing, and the others by trying to claim the shard.
        _ = try? await owner.node.add("dora")
        return end
    }

    private func survey(
        _ members: [ClusterPlace.Member], removed: Set<UInt64> = []
    ) async throws -> LossSurvey {
        try await members[0].inspector(DirectLinks(members)).survey(shard: 0, removed: removed)
    }

    private func accept(_ loss: AcceptedLoss, at orders: ToldOrders) {
        orders.change { orders in
            orders.losses[id, default: AcceptedLosses()].all.append(loss)
            orders.quarantines = [:]
        }
    }

    @Test("A read through a lost record fails, so that it can't hold a follower's shard", arguments: [true, false])
    func lostBarrier(numbersAnew: Bool) async throws {
        let place = place()
        let members = [place.member(1)]
        try await place.run(members) { _ = try await fill(place, members) }
        let end = try #require(try await place.records.tail(of: id))
        place.records.loseEnd(of: id, behind: 2, numbersAnew: numbersAnew)
        let entries = try await place.records.entries(of: id, from: .start, through: end.position, following: nil)
        var iterator = entries.makeRecoveryIterator()
        let kept = try await iterator.next()
        #expect(kept?.last?.record.number == 2)
        await #expect(throws: ReadError.self) { _ = try await iterator.next() }
    }

    @Test(
        "A shard whose log lost its end goes on from there when the loss is accepted, with a higher epoch; no later record survives",
        arguments: [true, false])
    func lostEnd(numbersAnew: Bool) async throws {
        let place = place()
        var members = [place.member(1), place.member(2), place.member(3)]
        var last: LogTail?
        try await place.run(members) {
            let kept = try await fill(place, members)
            let end = try await lose(place, members, behind: kept, numbersAnew: numbersAnew)
            // If it is only released, it is found damaged again.
            place.orders.change { $0.quarantines = [:] }
            try await place.pass { place.orders.current().quarantines[id] != nil }
            try await place.pass { await haveLetGo(members) }

            let survey = try await survey(members)
            #expect(survey.problems == [])
            #expect(survey.end == kept)
            #expect(survey.lost == kept.number + 1...end.number)
            #expect(survey.basis ?? 0 >= 3 || survey.basis == 0)
            #expect(survey.ahead.contains { $0.source == .gossip && $0.number == end.number })
            #expect(survey.ahead.contains { if case .checkpoint = $0.source { true } else { false } })
            let loss = try #require(survey.loss)
            #expect(loss.epoch > end.epoch)
            accept(loss, at: place.orders)

            try await place.pass { await holder(members) != nil }
            let owner = await holder(members)!
            #expect(try await owner.node.table() == "bob 5, ann 3")
            #expect(await sight(owner)?.epoch == loss.epoch + 1)
            for _ in 0..<20 { try await owner.node.add("ann") }
            try await place.pass { try await areAlike(members) }
            last = try await place.records.tail(of: id)
            #expect(last!.number > end.number)
            // Old notes in gossip stop no node.
            place.rumours.insist(
                on: ShardNote(
                    shard: id, owner: NodeID(2),
                    point: ShardPoint(
                        position: end.position, number: end.number + 1000, hash: end.hash, epoch: end.epoch)))
            await place.pass(.seconds(15))
            #expect(place.orders.current().quarantines == [:])
        }
        // All nodes restart with their checkpoints.
        members = [place.member(1), place.member(2), place.member(3)]
        try await place.run(members) {
            try await place.pass { await holder(members) != nil }
            #expect(try await holder(members)!.node.table() == "ann 23, bob 5")
            try await place.pass { try await areAlike(members) }
            #expect(place.orders.current().quarantines == [:])
            for member in members {
                for checkpoint in try await member.node.checkpoints(of: [0], verifying: true) {
                    #expect(
                        !place.orders.current().losses[id]!.voids(number: checkpoint.number, epoch: checkpoint.epoch))
                    if case .damaged(let reason) = checkpoint.verdict { Issue.record("\(reason)") }
                }
            }
        }
    }

    @Test(
        "A checkpoint that is ahead of the log becomes its new beginning, also of an empty one",
        arguments: [true, false])
    func fromCheckpoint(isEmpty: Bool) async throws {
        let (place, history) = (place(), InMemoryHistory())
        let members = (1...3).map { place.member($0, feed: NodeFeed(reader: history)) }
        try await place.run(members) {
            let kept = try await fill(place, members)
            _ = try await lose(place, members, behind: kept)
            if isEmpty { place.records.lose(1...kept.number, of: id) }
            var survey = try await survey(members).fromCheckpoint
            #expect(survey.problems == [] && survey.basis ?? 0 > kept.number)
            let (node, order) = try #require(survey.bridgeOrder)
            survey.bridge = try await members[0].inspector(DirectLinks(members)).bridge(order, on: node)
            accept(try #require(survey.loss), at: place.orders)

            try await place.pass { try await areAlike(members) }
            try await place.pass { await holder(members) != nil }
            try await holder(members)!.node.add("eve")
            let table = try await holder(members)!.node.table()
            #expect(table.hasPrefix("cleo") && table.hasSuffix("bob 5, ann 3, eve 1"), "\(table)")
            try await place.pass { history.all.last?.user == "eve" }
            #expect(place.orders.current().quarantines == [:])
        }
    }

    @Test("An accepted loss also ends a quarantine that a node began itself, and whose order it never saw")
    func withoutOrder() async throws {
        let place = place()
        let members = (1...3).map { place.member($0) }
        place.orders.losesReports.raise()
        try await place.run(members) {
            let kept = try await fill(place, members)
            let owner = await holder(members)!
            _ = try await damage(place, members, behind: kept)
            try await place.pass { await haveLetGo([owner]) }
            let epoch = kept.epoch + AcceptedLoss.unknownEpochs
            let loss = AcceptedLoss(number: kept.number, position: kept.position, hash: kept.hash, epoch: epoch)
            accept(loss, at: place.orders)

            try await place.pass { try await areAlike(members) }
            try await place.pass { await holder(members) != nil }
            #expect(try await holder(members)!.node.table() == "bob 5, ann 3")
        }
    }

    @Test("A node whose report was overtaken by a release looks again, and reports the damage that is still there")
    func overtakenReport() async throws {
        let place = place()
        let members = (1...3).map { place.member($0) }
        place.orders.losesReports.raise()
        try await place.run(members) {
            let kept = try await fill(place, members)
            let owner = await holder(members)!
            _ = try await damage(place, members, behind: kept)
            try await place.pass { await haveLetGo([owner]) }
            await place.pass(.seconds(60))
            #expect(place.orders.current().quarantines == [:])

            place.orders.change { $0.releases[id] = 2 }
            try await place.pass { place.orders.current().quarantines[id] != nil }
            try await place.pass { await haveLetGo(members) }
        }
    }

    @Test("A hole in the log is bridged by a checkpoint that the owner takes for it, and nothing is lost")
    func hole() async throws {
        let place = ClusterPlace(shardCount: 1, checkpointAge: .seconds(100_000))
        let owner = place.member(1)
        try await place.run(owner) {
            try await place.pass { await holder([owner]) != nil }
            _ = try await owner.node.create(.a, .points())
            for _ in 0..<9 { try await owner.node.add("ann") }
            place.records.lose(5...6, of: id)
            let late = place.member(2)
            try await place.run(late) {
                place.orders.change { $0.placement.pins = [id: late.id] }
                try await place.pass { (try? await late.node.table()) == "ann 9" }
                #expect(place.orders.current().quarantines == [:])
            }
        }
    }

    @Test("A node that was away with a newer checkpoint returns after a week, and has the same content as the others")
    func comesBack() async throws {
        let place = place()
        let members = [place.member(1), place.member(2)]
        let away = place.member(3)
        try await place.run(members) {
            var kept: LogTail?
            var end: LogTail?
            try await place.run(away) {
                kept = try await fill(place, members + [away])
                let owner = await holder(members + [away])!
                for _ in 0..<6 { try await owner.node.add("cleo") }
                try await place.pass { await hasCheckpoint([away], from: kept!.number + 1) }
                end = try await place.records.tail(of: id)
            }
            place.rumours.set(away.id, .gone)
            try await place.pass { await holder(members) != nil }
            place.records.loseEnd(of: id, behind: kept!.number, numbersAnew: true)
            place.orders.change { $0.quarantines[id] = "its end is gone" }
            try await place.pass { await haveLetGo(members) }
            // The shard isn't released until an operator says that the node has stopped.
            let first = try await survey(members)
            #expect(first.loss == nil)
            #expect(first.problems.count == 1 && first.problems[0].hasPrefix("Node 3 is dead"))
            accept(try #require(try await survey(members, removed: [3]).loss), at: place.orders)
            try await place.pass { await holder(members) != nil }
            for _ in 0..<(end!.number + 10) { try await holder(members)!.node.add("ann") }
            let back = place.member(3)
            let voids = try back.store.serials(of: .shardManifest, shard: id)
            #expect(!voids.isEmpty)
            try await place.run(back) {
                try await place.pass { try await areAlike(members + [back]) }
                #expect(place.orders.current().quarantines == [:])
                let table = try await holder(members + [back])!.node.table()
                #expect(!table.contains("cleo"))
                // It can own the shard like any other node.
                place.orders.change { $0.placement.pins = [id: back.id] }
                try await place.pass { await sight(back)?.role == .owner }
                #expect(try await back.node.table() == table)
                try await back.node.add("bob")
            }
        }
    }

    @Test("A history has what was lost, and tells what came instead once")
    func history() async throws {
        let place = place()
        let history = InMemoryHistory()
        let members = (1...3).map { place.member($0, feed: NodeFeed(reader: history)) }
        try await place.run(members) {
            let kept = try await fill(place, members)
            _ = try await lose(place, members, behind: kept)
            try await place.pass { history.all.count { $0.user == "cleo" && $0.type == .scoreChanged } == 12 }
            accept(try #require(try await survey(members).loss), at: place.orders)
            try await place.pass { await holder(members) != nil }
            try await holder(members)!.node.add("eve")
            try await place.pass { history.all.last?.user == "eve" }
            #expect(Set(history.all.map(\.id)).count == history.all.count)
            let gaps = try await history.gaps().map(\.gap)
            #expect(gaps.map(\.reason) == [.otherHistory])
            #expect(gaps.first?.records.lowerBound == kept.number + 1)
        }
    }

    @Test("A node that hears late of quarantine and loss forgets its content, and follows again")
    func lateOrders() async throws {
        let place = place()
        let late = ToldOrders()
        let members = [place.member(1), place.member(2)]
        let deaf = place.member(3, orders: late)
        try await place.run(members + [deaf]) {
            place.orders.change { $0.placement.pins = [id: NodeID(1)] }
            late.change { $0.placement.pins = [id: NodeID(1)] }
            try await place.pass { await sight(members[0])?.role == .owner }
            let kept = try await fill(place, members + [deaf])
            for _ in 0..<6 { try await members[0].node.add("cleo") }
            try await place.pass { try await areAlike(members + [deaf]) }
            place.records.loseEnd(of: id, behind: kept.number, numbersAnew: true)
            place.orders.change { $0.quarantines[id] = "its end is gone" }
            try await place.pass { await haveLetGo(members) }
            // It is asked, and hasn't let go of the shard.
            #expect(
                try await survey(members + [deaf]).problems == ["Node 3 hasn't released the shard yet: try again."])
            var found = try await survey(members + [deaf])
            found.problems = []
            let loss = try #require(found.loss)
            accept(loss, at: place.orders)
            try await place.pass { await sight(members[0])?.role == .owner }
            try await members[0].node.add("ann")
            accept(loss, at: late)
            try await place.pass { try await areAlike(members + [deaf]) }
            #expect(try await members[0].node.table() == "bob 5, ann 4")
        }
    }

    @Test("An owner whose records were given up writes nothing more, and says that it must be restarted")
    func lateOwner() async throws {
        let place = place()
        let late = ToldOrders()
        let owner = place.member(1, orders: late)
        try await place.run(owner) {
            let kept = try await fill(place, [owner])
            for _ in 0..<6 { try await owner.node.add("cleo") }
            place.records.loseEnd(of: id, behind: kept.number, numbersAnew: true)
            let loss = AcceptedLoss(
                number: kept.number, position: kept.position, hash: kept.hash, epoch: kept.epoch + 1000)
            accept(loss, at: late)
            try await place.pass { await sight(owner)?.problem != nil }
            #expect(await problem { try await owner.node.add("ann") } != nil)
            #expect(await problem { try await owner.node.table() } != nil)
            await place.pass(.seconds(5))
            #expect(try await place.records.tail(of: id) == kept)
        }
    }

    @Test("After two losses both stay accepted, and the records between them stay")
    func twice() async throws {
        let place = place()
        let members = [place.member(1), place.member(2)]
        try await place.run(members) {
            let kept = try await fill(place, members)
            _ = try await lose(place, members, behind: kept)
            accept(try #require(try await survey(members).loss), at: place.orders)
            try await place.pass { await holder(members) != nil }
            try await holder(members)!.node.add("ann")
            let second = try #require(try await place.records.tail(of: id))
            let end = try await lose(place, members, behind: second)
            let survey = try await survey(members)
            #expect(survey.lost == second.number + 1...end.number)
            let loss = try #require(survey.loss)
            #expect(loss.epoch > second.epoch)
            accept(loss, at: place.orders)
            try await place.pass { await holder(members) != nil }
            #expect(try await holder(members)!.node.table() == "bob 5, ann 4")
            try await place.pass { try await areAlike(members) }
        }
    }

    @Test("A shard doesn't go on from records that return after they were given up")
    func comeBack() async throws {
        let place = place()
        let member = place.member(1)
        try await place.run(member) {
            let kept = try await fill(place, [member])
            try await member.node.add("cleo")
            place.orders.change { $0.quarantines[id] = "a doubt" }
            try await place.pass { await haveLetGo([member]) }
            let loss = AcceptedLoss(
                number: kept.number, position: kept.position, hash: kept.hash, epoch: kept.epoch + 1000)
            accept(loss, at: place.orders)
            try await place.pass { place.orders.current().quarantines[id] != nil }
            #expect(
                place.orders.current().quarantines[id]!.hasPrefix("the log contains records that were declared lost"))
            #expect(try await survey([member]).loss == nil)
        }
    }

    @Test("A shard doesn't go on from a log that has a gap, is empty, or lacks its beginning")
    func unusable() async throws {
        let place = place()
        let member = place.member(1)
        try await place.run(member) {
            let kept = try await fill(place, [member])
            for _ in 0..<6 { try await member.node.add("cleo") }
            place.orders.change { $0.quarantines[id] = "a doubt" }
            try await place.pass { await haveLetGo([member]) }
            #expect(try await survey([member]).lost == nil)
            let end = try #require(try await place.records.tail(of: id))
            // A node that isn't asked may still write to it.
            func note(owner: UInt64) -> ShardNote {
                ShardNote(
                    shard: id, owner: NodeID(owner),
                    point: ShardPoint(position: end.position, number: end.number, hash: end.hash, epoch: end.epoch))
            }
            place.rumours.insist(on: note(owner: 9))
            let unheard = try await survey([member])
            #expect(unheard.problems.count == 1 && unheard.problems[0].hasPrefix("Node 9 once owned the shard"))
            #expect(try await survey([member], removed: [9]).problems == [])
            place.rumours.insist(on: note(owner: 1))
            place.records.lose(kept.number + 2...kept.number + 2, of: id)
            let holed = try await survey([member])
            #expect(holed.loss == nil)
            #expect(holed.problems.count == 1 && holed.problems[0].hasPrefix("The log can't be read up to its end"))
            for generation in try member.store.serials(of: .shardManifest, shard: id) {
                var batch = CheckpointBatch()
                batch.remove(CheckpointKey(kind: .shardManifest, shard: id, serial: generation))
                try member.store.commit(batch)
            }
            place.records.lose(1...2, of: id)
            let headless = try await survey([member])
            #expect(headless.loss == nil)
            #expect(headless.problems.count == 1 && headless.problems[0].contains("no node has a matching checkpoint"))
            place.records.lose(1...end.number, of: id)
            let empty = try await survey([member])
            #expect(empty.loss == nil && empty.lost == 1...end.number)
            #expect(empty.problems == ["The log has no record of the shard: there is nothing to resume from."])
        }
    }
}
