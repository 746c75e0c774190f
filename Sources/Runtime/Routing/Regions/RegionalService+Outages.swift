import ClusterTopology
import Leaderboards
import NodeCalls
import NodeRuntime
import ShardModel

// Keeps players playing while the region of their player directory is unavailable (docs/internals/moves.md).
extension RegionalService {
    /// How long a player waits for the home region before a mirror answers.
    private static let homeTimeout = Duration.seconds(1)
    private static let probeTimeout = Duration.seconds(2)
    private static let probeInterval = Duration.milliseconds(500)

    /// Probes the mirrored regions until it is cancelled.
    package func probeOrigins() async {
        await withDiscardingTaskGroup { group in
            for region in regions.map.regions where region.name != regions.me {
                group.addTask { await self.probe(region.name) }
            }
        }
    }

    /// Whether a mirror of this age may answer for a region's player directories.
    package func acceptsMirror(of region: String, aged age: Duration) -> Bool {
        age <= regions.contact(with: region).mirrorAgeMax(at: routed.clock.uptime())
    }

    func isMirrored(_ region: String) -> Bool { mirrors[region] != nil || !regions.links.mirrors(of: region).isEmpty }

    /// Whether retrying is pointless.
    func isDown(_ region: String) -> Bool {
        regions.links.isUnreachable(region) && !regions.contact(with: region).hasJustGreeted(at: routed.clock.uptime())
    }

    /// Asks the home once unless it is failing, and then a mirror. Nil if the question must go the usual way.
    func answerWithoutWaiting<Question: LeaderboardQuestion>(_ question: Question, from home: String) async
        -> Positioned<Question.Answer>?
    {
        if !regions.contact(with: home).isFailing {
            do throws(ServiceError) { return try await askOnce(question, in: home, within: Self.homeTimeout) } catch {
                if error.isFinal(isRepeatable: true) || error == .unknownOperation || Task.isCancelled { return nil }
                regions.updateContact(with: home) { $0.isFailing = true }
            }
        }
        let bound = regions.contact(with: home).mirrorAgeMax(at: routed.clock.uptime())
        // A mirror that was created during the outage is empty.
        guard let found = await mirrored(question, in: home, within: bound), found.position > .start else { return nil }
        // Without its age, so that caches keep it for their usual time.
        return Positioned(found.value, at: found.position)
    }

    /// Reads from a shard, because gateways still respond when their region has lost its log.
    private func probe(_ region: String) async {
        var number = 0
        while !Task.isCancelled {
            if isMirrored(region) {
                let key = LeaderboardKey(besideLeaderboardsOf: "default", number: number, in: region)
                let start = routed.clock.uptime()
                let answer = try? await askOnce(ModulusQuestion(key: key), in: region, within: Self.probeTimeout)
                regions.updateContact(with: region) {
                    $0.isFailing = answer == nil
                    if answer != nil { $0.servedAt = start }
                }
                // One failed shard must not stand for its whole region.
                if answer == nil { number += 1 }
            }
            await pause(Self.probeInterval)
        }
    }

    private func askOnce<Question: LeaderboardQuestion>(_ question: Question, in region: String, within time: Duration)
        async throws(ServiceError) -> Positioned<Question.Answer>
    {
        try decodeAnswer(try await regions.links.call(Question.operation, question.encoded, to: region, within: time))
    }
}
