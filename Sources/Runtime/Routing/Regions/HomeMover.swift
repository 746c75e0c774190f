import ClusterTopology
package import Leaderboards
package import Logging
package import NodeCalls
import NodeRuntime
import ServiceLifecycle
package import ShardModel

/// Moves leaderboards to other regions, and keeps this node informed of all moves.
///
/// The old home stops serving the leaderboard by a record, the new one takes it by a record, and then the old one drops it.
/// So at most one serves it. Whichever node owns the old shard goes on with a move until it is done.
package struct HomeMover: Service {
    private let service: RegionalService
    private let logger: Logger
    private var node: Node { service.routed.node }
    private var regions: RegionRouting { service.regions }

    private static let interval = Duration.milliseconds(250)
    private static let answerTime = Duration.seconds(2)

    package init(_ service: RegionalService, logger: Logger) {
        self.service = service
        self.logger = logger
    }

    /// Begins a move. Nil if the leaderboard is at home there already, and was never anywhere else.
    package func move(_ key: LeaderboardKey, to region: String) async throws(ServiceError) -> HomeMove? {
        // A region that doesn't hear of the move wouldn't find the leaderboard, and one that is down couldn't take it.
        for other in others { try await hear(from: other) }
        guard node.mayMove else { throw .unknownOperation }
        let (known, home) = (regions.moved[key], regions.home(of: key))
        if known?.to ?? home == region { return known }
        guard known != nil || regions.moved.all.count < HomeMove.countMax else {
            throw .refused(.limitReached(what: "moved leaderboards", limit: HomeMove.countMax))
        }
        if region != regions.me {
            // An older region would reject what it can't read of the leaderboard, and leave it unserved.
            try await ask(.arrivalCheck4, of: region)
        }
        let request = DepartureRequest(key, from: home, to: region)
        let begun: Positioned<HomeMove> =
            home == regions.me
            ? try await service.routed.apply(request)
            : try await service.ask(region: home, DepartureRequest.operation, request, isRepeatable: false)
        regions.moved.learn([begun.value])
        return begun.value
    }

    package func run() async {
        await cancelWhenGracefulShutdown {
            await withDiscardingTaskGroup { group in
                group.addTask { await regularly { await sendDepartures() } }
                group.addTask { await regularly { await hearFromPeer() } }
                for other in others { group.addTask { await awaitUpgrade(of: other) } }
                // A region that can't be reached is reported by its gateways.
                for other in others { group.addTask { await regularly { try? await hear(from: other) } } }
            }
        }
    }

    /// Call this before the node runs, so that its first records don't stall an older region's mirror.
    package func checkVersions() async {
        guard regions.map.region(named: regions.me)?.logDomain != nil else { return }
        await withDiscardingTaskGroup { group in
            for other in others { group.addTask { _ = await isCurrent(other) } }
        }
    }

    /// Returns when all nodes of a region are current.
    private func awaitUpgrade(of region: String) async {
        var wasCurrent = false
        while !Task.isCancelled {
            let isCurrent = await isCurrent(region)
            // During an upgrade, ask twice: a gateway that has just started may not know its older peers yet.
            if isCurrent, wasCurrent || !regions.hasOlder { return regions.note(isOlder: false, region, on: node) }
            wasCurrent = isCurrent
            await service.pause(.seconds(1))
        }
    }

    /// False if the region is unreachable, or older, which is noted.
    private func isCurrent(_ region: String) async -> Bool {
        do throws(ServiceError) {
            try await ask(.arrivalCheck4, of: region)
            return true
        } catch {
            if error == .unknownOperation { regions.note(isOlder: true, region, on: node) }
            return false
        }
    }

    private func ask(_ check: PeerOperation, of region: String) async throws(ServiceError) {
        let _: PeerNothing = try decodeAnswer(
            try await regions.links.call(check, PeerNothing().encoded, to: region, within: Self.answerTime))
    }

    private var others: [String] { regions.map.regions.map(\.name).filter { $0 != regions.me } }

    private func regularly(_ body: () async -> Void) async {
        while !Task.isCancelled {
            await body()
            await service.pause(Self.interval)
        }
    }

    private func sendDepartures() async {
        for move in await node.departures() {
            do throws(ServiceError) {
                try await node.sendAway(move) { step throws(ServiceError) in
                    let answer = try await regions.links.call(
                        .arrival, step.encoded, to: move.to, within: ArrivalRequest.answerTime)
                    let _: PeerNothing = try decodeAnswer(answer)
                }
                logger.notice("\(move.key) has moved to region \(move.to)")
            } catch {
                logger.warning("\(move.key) isn't served until it has reached region \(move.to): \(error.text)")
                await service.pause(.seconds(1))
            }
        }
    }

    private func hear(from region: String) async throws(ServiceError) {
        let question = PeerNumber(regions.moved.digest).encoded
        let moves: PeerList<HomeMove> = try decodeAnswer(
            try await regions.links.call(.movedHomes, question, to: region, within: Self.answerTime))
        regions.moved.learn(moves.elements)
    }

    private func hearFromPeer() async {
        let peers = service.routed.peers
        guard !peers.isEmpty else { return }
        let peer = peers[Int(node.clock.randomNumber() % UInt64(peers.count))]
        let moves: PeerList<HomeMove>? = try? await service.ask(
            peer, .movedHomes, PeerNumber(regions.moved.digest), within: Self.answerTime)
        regions.moved.learn(moves?.elements ?? [])
    }
}
