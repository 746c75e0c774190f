import AsyncIO
package import Leaderboards
package import NodeCalls
import NodeRuntime
package import ShardModel

extension RoutedService: UsageService {
    package func usage(of project: String) async throws(ServiceError) -> Positioned<ProjectUsage> {
        let shares = try await gather(.usage, of: project) { (shard) async throws(ServiceError) in
            try await self.node.usage(of: project, in: shard)
        }
        var sum = Positioned(ProjectUsage(), at: .start)
        for share in shares {
            sum.value += share.value
            sum.position = max(sum.position, share.position)
        }
        return sum
    }

    package func usageOfAll() async throws(ServiceError) -> Positioned<[String: ProjectUsage]> {
        try await accounts(of: nil)
    }

    /// The usage of some projects and their keys, or of all.
    package func accounts(of projects: Set<String>?) async throws(ServiceError) -> Positioned<[String: ProjectUsage]> {
        if projects?.isEmpty == true { return Positioned([:], at: .start) }
        let names = projects?.joined(separator: " ") ?? ""
        let shares = try await gather(.usageOfAll, of: names) { (shard) async throws(ServiceError) in
            try await self.node.namedUsage(of: names, in: shard)
        }
        var sums = Positioned([String: ProjectUsage](), at: .start)
        for share in shares {
            for named in share.value.elements { sums.value[named.project, default: ProjectUsage()] += named.usage }
            sums.position = max(sums.position, share.position)
        }
        return sums
    }

    package func report(usage: [ReportedUsage]) async -> [ReportedUsage] {
        await node.report(usage) { part, shard throws(ServiceError) in
            let _: PeerNothing = try await self.route(isRepeatable: false, at: nil) { () async throws(ServiceError) in
                try await self.node.report(part, in: shard)
                return PeerNothing()
            } there: { (owner, time) async throws(ServiceError) in
                try await self.ask(owner, .reportUsage, UsageReport(shard: shard, reports: part), within: time)
            }
        }
    }
}

extension RoutedService {
    package func keys(of project: String) async throws(ServiceError) -> [LeaderboardKey] {
        try await gather(.keys, of: project) { (shard) async throws(ServiceError) in
            PeerList(try await self.node.keys(of: project, in: shard))
        }.flatMap(\.elements)
    }

    package func keys(
        of project: String, from place: KeyPlace, countMax: Int
    ) async throws(ServiceError) -> [LeaderboardKey] {
        try await repeating(while: .divided) { () async throws(ServiceError) in
            try await node.gatherKeys(of: project, from: place, countMax: countMax) {
                questions async throws(ServiceError) in
                let byShard = Dictionary(uniqueKeysWithValues: questions.map { ($0.shard, $0) })
                func question(_ shards: [Int]) -> KeysQuestion {
                    KeysQuestion(project: project, shards.map { byShard[$0]! })
                }
                return try await gather(questions.map(\.shard)) { (shards) async in
                    await self.node.keys(question(shards))
                } there: { (owner, shards) async in
                    await self.ask(owner, .keysFrom, about: shards, question)
                }
            }
        }
    }

    package func keyCounts(of project: String) async throws(ServiceError) -> KeyCounts {
        let shares = try await gather(.keyCounts, of: project) { (shard) async throws(ServiceError) in
            try await self.node.keyCounts(of: project, in: shard)
        }
        return KeyCounts(summing: shares)
    }

    /// Asks the owner of every shard, and returns each share exactly once, in order. Only for questions.
    private func gather<Share: PeerMessage>(
        _ operation: PeerOperation, of project: String = "",
        here: @escaping @Sendable (Int) async throws(ServiceError) -> Share
    ) async throws(ServiceError) -> [Share] {
        let node = node
        // Usage stays in the shard that counted it.
        let isUsage = operation == .usage || operation == .usageOfAll
        return try await repeating(while: .divided) { () async throws(ServiceError) in
            let places = isUsage ? node.places.all : node.places.all(of: project)
            return try await gather(places.map(\.number)) { (shards) async in
                await shards.concurrentResults(here)
            } there: { (owner, shards) async in
                await self.ask(owner, operation, about: shards) { ShardQuestion(shards: $0, project: project) }
            }
        }
    }

    /// The same for some shards, in the given order.
    private func gather<Share: PeerMessage>(
        _ shards: [Int], here: ([Int]) async -> [Result<Share, ServiceError>],
        there: (UInt64, [Int]) async -> [Result<Share, ServiceError>]
    ) async throws(ServiceError) -> [Share] {
        var found: [Int: Share] = [:]
        var routes = Dictionary(uniqueKeysWithValues: shards.map { ($0, makeRoute(isRepeatable: true)) })
        var nextHere = shards
        var failed: [(shard: Int, node: UInt64?, error: ServiceError)] = []
        // Hundreds of idle shards can take seconds to renew their leases. Such progress doesn't count against the others.
        var usefulTime = Duration.zero
        func collect(
            _ results: [Result<Share, ServiceError>], of shards: [Int], at node: UInt64?, since begun: Duration
        ) {
            let countBefore = found.count
            for (shard, result) in zip(shards, results) {
                switch result {
                case .success(let share): found[shard] = share
                case .failure(let error): failed.append((shard, node, error))
                }
            }
            guard found.count > countBefore else { return }
            usefulTime += clock.uptime() - begun
            if node != nil { giveBack(routes[shards[0]]!) }
        }
        while true {
            let begun = clock.uptime()
            collect(await here(nextHere), of: nextHere, at: nil, since: begun)
            nextHere = []
            var longestWait: Duration?
            while !failed.isEmpty {
                var nextThere: [UInt64: [Int]] = [:]
                for (shard, node, error) in failed {
                    switch routes[shard]!.step(
                        after: error, from: node, at: clock.uptime() - usefulTime, spread: spread)
                    {
                    case .fail(let error): throw error
                    case .node(let owner): nextThere[owner, default: []].append(shard)
                    case .wait(let time):
                        nextHere.append(shard)
                        longestWait = max(longestWait ?? .zero, time)
                    }
                }
                failed = []
                for (owner, shards) in nextThere.sorted(by: { $0.key < $1.key }) {
                    guard mayBeSent(routes[shards[0]]!) else { throw Route.tooMuch }
                    let begun = clock.uptime()
                    collect(await there(owner, shards), of: shards, at: owner, since: begun)
                }
            }
            guard let longestWait else { return shards.map { found[$0]! } }
            try await wait(longestWait)
        }
    }

    private func ask<Question: PeerMessage, Share: PeerMessage>(
        _ owner: UInt64, _ operation: PeerOperation, about shards: [Int], _ question: ([Int]) -> Question
    ) async -> [Result<Share, ServiceError>] {
        var results: [Result<Share, ServiceError>] = []
        for part in shards.chunks(of: Self.askedAtOnce) {
            do throws(ServiceError) {
                let answers: PeerList<PeerAnswer<Share>> = try await ask(
                    owner, operation, question(part), within: askedWithin)
                guard answers.elements.count == part.count else {
                    throw .outcomeUnknown("another node sent an unexpected answer")
                }
                results += answers.elements.map(\.result)
            } catch {
                results += part.map { _ in .failure(error) }
            }
        }
        return results
    }

    /// Few enough for an answer of usual size.
    private static var askedAtOnce: Int { 16 }
}
