import AsyncIO
package import Leaderboards
package import NIOCore
internal import NIOPosix
package import NodeCalls
package import ShardModel

/// Carries out calls of other nodes on this node's shards.
package struct PeerService: PeerHandler {
    private let node: Node

    package init(_ node: Node) { self.node = node }

    package func begin(
        _ operation: PeerOperation, _ request: [UInt8], on eventLoop: any EventLoop,
        _ answered: @escaping @Sendable ([UInt8]) -> Void
    ) -> Bool {
        if operation == .tail { answerTail(request, answered) }
        return operation == .tail
    }

    private func answerTail(_ request: [UInt8], _ answered: @escaping @Sendable ([UInt8]) -> Void) {
        do throws(ServiceError) {
            let question: TailQuestion = try decodeRequest(request)
            try node.shard(at: ShardPlace(index: question.shard)).answer(question) { answered(PeerAnswer($0).encoded) }
        } catch {
            answered(PeerAnswer<TailAnswer>(.failure(error)).encoded)
        }
    }

    package func answer(_ operation: PeerOperation, _ request: [UInt8]) async -> [UInt8]? {
        let node = node
        switch operation {
        case .submit:
            return await carryOut(request) { (request: SubmissionRequest) async throws(ServiceError) in
                PeerList(try await node.submit(request.batch, project: request.project, upload: request.upload))
            }
        case .keys:
            return await forEachShard(request) { shard, question throws(ServiceError) in
                PeerList(try await node.keys(of: question.project, in: shard))
            }
        case .keysFrom:
            return await carryOut(request) { (question: KeysQuestion) async throws(ServiceError) in
                PeerList(await node.keys(question).map { PeerAnswer($0) })
            }
        case .keyCounts:
            return await forEachShard(request) { shard, question throws(ServiceError) in
                try await node.keyCounts(of: question.project, in: shard)
            }
        case .usage:
            return await forEachShard(request) { shard, question throws(ServiceError) in
                try await node.usage(of: question.project, in: shard)
            }
        case .usageOfAll:
            return await forEachShard(request) { shard, question throws(ServiceError) in
                try await node.namedUsage(of: question.project, in: shard)
            }
        case .reportUsage:
            return await carryOut(request) { (report: UsageReport) async throws(ServiceError) in
                try await node.report(report.reports, in: report.shard)
                return PeerNothing()
            }
        case .checkpoints:
            return await carryOut(request) { (question: HoldingsQuestion) async throws(ServiceError) in
                PeerList(try await node.holdings(question))
            }
        case .checkpointChunk:
            return await carryOut(request) { (question: ChunkQuestion) async throws(ServiceError) in
                try await node.chunk(question)
            }
        case .spool:
            guard let feed = node.feed else { return nil }
            return await carryOut(request) { (request: SpoolRequest) async throws(ServiceError) in
                try await feed.answer(request)
            }
        case .tail:
            return await withCheckedContinuation { caller in answerTail(request) { caller.resume(returning: $0) } }
        case .division:
            return await carryOut(request) { (step: DivisionRequest) async throws(ServiceError) in
                try await node.shard(at: ShardPlace(index: step.shard)).move(step.operation)
                return PeerNothing()
            }
        case .layout:
            return await carryOut(request) { (layout: ShardLayout) async throws(ServiceError) in
                node.environment.table.learn(layout)
                return node.places.layout
            }
        case .arrival:
            return await carryOut(request) { (arrival: ArrivalRequest) async throws(ServiceError) in
                try await node.take(arrival)
            }
        case .movedHomes:
            return await carryOut(request) { (digest: PeerNumber) async throws(ServiceError) in
                PeerList(node.homes.news(for: digest.number))
            }
        case .nodeReport, .ordersChanged, .holdShard, .shardFingerprint, .checkpointReport, .bridge:
            return await node.inspect(operation, request)
        default:
            return await LeaderboardCalls.carryOut(operation, request, on: node)
        }
    }

    private func forEachShard<Value: PeerMessage>(
        _ request: [UInt8], _ body: @escaping @Sendable (Int, ShardQuestion) async throws(ServiceError) -> Value
    ) async -> [UInt8] {
        await carryOut(request) { (question: ShardQuestion) async throws(ServiceError) in
            // Together, because each idle shard first renews its lease.
            let answers = await question.shards.concurrentResults { shard throws(ServiceError) in
                try await body(shard, question)
            }
            return PeerList(answers.map { PeerAnswer($0) })
        }
    }
}

// Questions about whole shards.
extension Node {
    package func keys(of project: String, in shard: Int) async throws(ServiceError) -> [LeaderboardKey] {
        try await self.shard(numbered: shard).keys(of: project, at: ShardPlace(number: shard))
    }

    /// The keys of each shard in question.
    package func keys(_ question: KeysQuestion) async -> [Result<PeerList<LeaderboardKey>, ServiceError>] {
        let project = question.project
        return await question.questions.concurrentResults { question throws(ServiceError) in
            let shard = try self.shard(numbered: question.shard)
            return PeerList(
                try await shard.keys(
                    of: project, from: question.place, countMax: question.countMax,
                    at: ShardPlace(number: question.shard)))
        }
    }

    package func keyCounts(of project: String, in shard: Int) async throws(ServiceError) -> KeyCounts {
        try await self.shard(numbered: shard).keyCounts(of: project, at: ShardPlace(number: shard))
    }

    package func usage(of project: String, in shard: Int) async throws(ServiceError) -> Positioned<ProjectUsage> {
        try await self.shard(numbered: shard).usage(of: project, at: ShardPlace(number: shard))
    }

    /// - Parameter projects: separated by spaces; empty for all
    package func namedUsage(of projects: String, in shard: Int) async throws(ServiceError) -> Positioned<
        PeerList<NamedUsage>
    > {
        let usage = try await self.shard(numbered: shard).usageOfAll(at: ShardPlace(number: shard))
        let wanted = Set(projects.split(separator: " ").map(String.init))
        let own = usage.value.filter {
            wanted.isEmpty || wanted.contains(ReportedUsage.owner(ofAccount: $0.project).project)
        }
        return Positioned(PeerList(own.map { NamedUsage($0.project, $0.usage) }), at: usage.position)
    }

    package func report(_ reports: [ReportedUsage], in shard: Int) async throws(ServiceError) {
        guard reports.count <= ReportedUsage.countAtOnce else {
            throw .unavailable("\(reports.count) reports are too many at once", retryAfter: 5)
        }
        try await self.shard(numbered: shard).count(reports[...])
    }

    func holdings(_ question: HoldingsQuestion) async throws(ServiceError) -> [ShardHoldings] {
        var holdings: [ShardHoldings] = []
        for number in question.shards {
            holdings.append(try await self.shard(numbered: number).holdings(question.wish))
        }
        return holdings
    }

    func chunk(_ question: ChunkQuestion) async throws(ServiceError) -> PeerBytes {
        guard let desk = environment.ownership?.exchange.desk else {
            throw .unavailable("this node isn't in a cluster", retryAfter: 5)
        }
        let now = environment.clock.uptime()
        return try await environment.threads.run(or: ServiceError.stopping) { () throws(ServiceError) in
            try desk.chunk(question, at: now)
        }
    }

    private func shard(numbered number: Int) throws(ServiceError) -> ShardActor {
        try shard(at: ShardPlace(number: number))
    }
}
