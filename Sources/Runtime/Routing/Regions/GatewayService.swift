internal import ClusterTopology
package import Leaderboards
package import NodeCalls
package import NodeRuntime
internal import ShardModel

/// Carries out calls of other regions, on whichever node of this one owns the shard.
package struct GatewayService: PeerHandler, LeaderboardHomes {
    /// Routes within this region only: a forwarded call goes no further.
    private let routed: RoutedService
    private let regions: RegionRouting
    private let checkpoints: CheckpointGateway
    private let mirrors: [String: Node]

    package init(_ routed: RoutedService, _ regions: RegionRouting, mirrors: [String: Node] = [:]) {
        self.routed = routed
        self.regions = regions
        self.mirrors = mirrors
        checkpoints = CheckpointGateway(routed.node, routing: routed)
    }

    package func answer(_ operation: PeerOperation, _ request: [UInt8]) async -> [UInt8]? {
        switch operation {
        case .regionGreeting:
            return await carryOut(request) { (greeting: RegionGreeting) async throws(ServiceError) in
                regions.note(epoch: greeting.epoch, of: greeting.region)
                regions.updateContact(with: greeting.region) { $0.greetedAt = routed.clock.uptime() }
                return RegionGreeting(region: regions.me, epoch: regions.map.epoch)
            }
        case .submit:
            return await carryOut(request) { (request: SubmissionRequest) async throws(ServiceError) in
                for submission in request.batch.submissions {
                    let id = request.batch.string(submission.leaderboard)
                    try regions.expectHome(LeaderboardKey(project: request.project, id: id))
                }
                return PeerList(
                    try await routed.submit(request.batch, project: request.project, upload: request.upload))
            }
        case .arrival:
            return await carryOut(request) { (arrival: ArrivalRequest) async throws(ServiceError) in
                try await routed.take(arrival)
            }
        // A node of 0.3.0 asks for revision 2 until it hears that its last older peer is gone.
        case .arrivalCheck, .arrivalCheck3, .arrivalCheck4:
            let revision = operation == .arrivalCheck ? 2 : operation == .arrivalCheck3 ? 3 : 4
            return await carryOut(request) { (nothing: PeerNothing) async throws(ServiceError) in
                // Not the revision that it writes, or regions that mirror each other would wait for each other.
                guard let readable = routed.node.readableRevision else {
                    throw .unavailable("this node is starting", retryAfter: 1)
                }
                guard routed.node.mayMove, revision <= readable else { throw .unknownOperation }
                return nothing
            }
        case .movedHomes: return await PeerService(routed.node).answer(operation, request)
        case .regionMirrors: return PeerAnswer(.success(PeerList(mirrors.keys.sorted().map(PeerName.init)))).encoded
        case .mirrored:
            return await carryOut(request) { (request: MirrorQuestion) async throws(ServiceError) in
                try await answer(request.question, within: request.ageMax)
            }
        case .projectKeys:
            return await carryOut(request) { (project: PeerName) async throws(ServiceError) in
                PeerList(try await routed.keys(of: project.name))
            }
        case .originCheckpoints:
            return await carryOut(request) { (question: OriginQuestion) async throws(ServiceError) in
                try await checkpoints.offers(question)
            }
        case .originChunk:
            return await carryOut(request) { (question: OriginChunkQuestion) async throws(ServiceError) in
                try await checkpoints.chunk(question)
            }
        default:
            return await LeaderboardCalls.carryOut(operation, request, on: routed) { key throws(ServiceError) in
                try regions.expectHome(key)
            }
        }
    }

    private func answer(_ question: some LeaderboardQuestion, within age: Duration) async throws(ServiceError)
        -> MirrorAnswer
    {
        guard let home = try regions.awayHome(of: question.key), let mirror = mirrors[home] else {
            throw .moved(to: nil)
        }
        return MirrorAnswer(try await mirror.answer(question, within: age))
    }

    /// Throws unless all of a request's leaderboards are at home here.
    package func expectHome(_ keys: [LeaderboardKey]) throws(ServiceError) {
        for key in keys { try regions.expectHome(key) }
    }
}
