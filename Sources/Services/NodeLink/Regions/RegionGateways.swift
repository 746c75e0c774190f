package import ClusterTopology
internal import Leaderboards
package import Logging
package import NIOCore
package import NodeCalls
internal import ServiceLifecycle
internal import ShardModel
internal import Synchronization

/// The links to the gateways of other regions, as a service that measures their latency.
///
/// A call goes to the nearest gateway of a region. If nothing could be sent there, it goes to the next one. The
/// gateways may change at any time.
package final class RegionGateways: RegionLinks, Service {
    /// The number of every gateway in greetings, since whichever node answers at the address is meant.
    package static let number: UInt64 = 0

    private enum Change {
        case came(AwayRegion)
        case went(AwayRegion)
    }

    private let me: String
    /// This node's region, the same in every map.
    private let epoch: UInt64
    private let configuration: NodeLinkConfiguration
    private let eventLoops: any EventLoopGroup
    private let logger: Logger
    private let heard: @Sendable (RegionGreeting) -> Void
    /// The other regions, by name.
    private let regions = Mutex<[String: AwayRegion]>([:])
    /// Regions that `run` hasn't taken up yet. At most one for each region and change of the file.
    private let changes: AsyncStream<Change>
    private let changed: AsyncStream<Change>.Continuation

    /// - Parameters:
    ///   - configuration: as for the nodes of this region; each region has its own cluster name
    ///   - heard: called with what gateways say of themselves
    package init(
        _ me: String, of map: RegionMap, configuration: NodeLinkConfiguration, eventLoops: any EventLoopGroup,
        logger: Logger, heard: @escaping @Sendable (RegionGreeting) -> Void
    ) {
        self.me = me
        epoch = map.epoch
        self.configuration = configuration
        self.eventLoops = eventLoops
        self.logger = logger
        self.heard = heard
        (changes, changed) = AsyncStream.makeStream(of: Change.self)
        use(map)
    }

    /// Uses another map from now on. Regions that it lacks stay as they are.
    package func use(_ map: RegionMap) {
        regions.withLock { regions in
            for region in map.regions where region.name != me {
                let old = regions[region.name]
                if let old, old.gateways == region.gateways {
                    old.measure(by: map.measuring)
                    continue
                }
                let choice =
                    old?.retire(for: region.gateways, map.measuring)
                    ?? GatewayChoice(count: region.gateways.count, map.measuring)
                let away = AwayRegion(region.gateways, links(to: region), choice)
                regions[region.name] = away
                changed.yield(.came(away))
                if let old { changed.yield(.went(old)) }
            }
        }
    }

    private func links(to region: Region) -> NodeLinks {
        var configuration = configuration
        configuration.cluster = region.cluster
        configuration.meantNode = Self.number
        var logger = logger
        logger[metadataKey: "region"] = "\(region.name)"
        return NodeLinks(
            configuration: configuration, directory: GatewayDirectory(gateways: region.gateways),
            eventLoops: eventLoops, logger: logger)
    }

    private func away(_ region: String) -> AwayRegion? { regions.withLock { $0[region] } }

    package func call(
        _ operation: PeerOperation, _ request: [UInt8], to region: String, within time: Duration
    ) async throws(ServiceError) -> [UInt8] {
        guard let away = away(region) else { throw .unavailable("there is no region \(region)", retryAfter: 60) }
        var problem = ServiceError.unreachable(region: region)
        for gateway in away.choice.order {
            do throws(ServiceError) {
                return try await away.links.call(operation, request, to: UInt64(gateway + 1), within: time)
            } catch {
                // The link's own errors name a gateway by its number, which means nothing to clients.
                if case .outcomeUnknown = error { throw .outcomeUnknown("region \(region) didn't respond") }
                // Only unsent requests may be sent elsewhere.
                guard case .unavailable = error else { throw error }
                if error == .unknownOperation { problem = error }
            }
        }
        throw problem
    }

    package func isUnreachable(_ region: String) -> Bool {
        guard let choice = away(region)?.choice else { return false }
        return choice.estimates.allSatisfy { $0.failureCount >= choice.measuring.failureCountMax }
    }

    package func mirrors(of region: String) -> [String] {
        regions.withLock { $0 }.filter { $0.value.mirrored.contains(region) }.map(\.key)
    }

    package func latency(to region: String) -> Duration? { away(region)?.choice.latency }

    /// What is known of the gateways of each other region.
    package func sights() -> [String: [GatewaySight]] { regions.withLock { $0 }.mapValues(\.sights) }

    /// Asks every gateway at regular intervals, until the shutdown.
    package func run() async throws {
        await cancelWhenGracefulShutdown {
            await withDiscardingTaskGroup { group in
                for await change in self.changes {
                    switch change {
                    case .came(let away):
                        for gateway in away.gateways.indices { group.addTask { await self.measure(gateway, of: away) } }
                    case .went(let away): group.addTask { await self.end(away) }
                    }
                }
            }
        }
        for away in regions.withLock({ Array($0.values) }) { away.links.stop() }
    }

    /// Lets calls under way finish.
    private func end(_ away: AwayRegion) async {
        try? await Task.sleep(for: Self.farewell)
        away.links.stop()
    }

    /// Longer than any call takes.
    private static let farewell: Duration = .seconds(10)

    private func measure(_ gateway: Int, of away: AwayRegion) async {
        while !Task.isCancelled, !away.isReplaced {
            await askOnce(gateway, of: away)
            try? await Task.sleep(for: away.choice.measuring.interval)
        }
    }

    private func askOnce(_ gateway: Int, of away: AwayRegion) async {
        let question = RegionGreeting(region: me, epoch: epoch).encoded
        let start = ContinuousClock.now
        let greeting: RegionGreeting? = try? decodeAnswer(
            await away.links.call(.regionGreeting, question, to: UInt64(gateway + 1), within: .seconds(2)))
        guard let greeting else { return away.failed(gateway) }
        away.measured(.now - start, of: gateway, epoch: greeting.epoch)
        heard(greeting)
        if away.choice.chosen == gateway { await askForMirrors(gateway, of: away) }
    }

    /// A gateway that doesn't know the question answers none from its mirrors.
    private func askForMirrors(_ gateway: Int, of away: AwayRegion) async {
        let names: PeerList<PeerName>? = try? decodeAnswer(
            await away.links.call(.regionMirrors, [], to: UInt64(gateway + 1), within: .seconds(2)))
        away.mirrored = names?.elements.map(\.name) ?? []
    }
}
