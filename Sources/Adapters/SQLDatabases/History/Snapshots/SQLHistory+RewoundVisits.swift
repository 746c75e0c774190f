internal import EventHistories
internal import Events
internal import Leaderboards
internal import ShardModel

/// A player's activity on one day, as `PlayTally` counts it.
struct Visit: Hashable, Sendable {
    let player: PlayerDigest
    let day: Int

    /// Nil unless the event is a score that made its player active.
    init?(_ event: EventDocument, in project: String, zone: TimeZoneRules) {
        guard event.type.isScore, let score = ReplayedEvent(event, order: 0),
            event.at.milliseconds - score.at.milliseconds <= Int64(PlayTally.lateDaysMax) * 86_400_000
        else { return nil }
        player = PlayerDigest(of: score.user, in: project)
        day = zone.day(at: min(score.at, event.at))
    }
}

extension SQLHistory {
    private static let visitPageCount = 5000

    /// Takes the visits of removed scores out of the player counts, unless a remaining score accounts for them.
    func uncount(visits: Set<Visit>, of project: String, zone: TimeZoneRules) async throws(FeedError) {
        guard let firstDay = visits.map(\.day).min() else { return }
        var visits = visits
        for owner in [project, EventQuery.reserve(of: project)] {
            var query = EventQuery(project: owner)
            query.types = [.scoreChanged, .scoreKept]
            query.limit = Self.visitPageCount
            // A local day begins less than a day before UTC's.
            query.since = Timestamp(day: firstDay - 1)
            while !visits.isEmpty {
                let page = try await events(query)
                visits.subtract(page.events.compactMap { Visit($0, in: project, zone: zone) })
                guard page.hasMore else { break }
                query.after = page.end
            }
        }
        try await writeAtLength { (connection) throws(SQLError) in
            for bucket in try connection.queuedBuckets(of: project) {
                try connection.countQueued(of: project, in: bucket)
            }
            try connection.lowerPeaks(of: project, counted: [:], zone: zone)
        }
        // Later days first, so that earlier ones come within reach.
        for (day, own) in Dictionary(grouping: visits, by: \.day).sorted(by: { $0.key > $1.key }) {
            let players: [PlayerDigest] = own.map(\.player).sorted()
            for page in players.chunks(of: Self.visitPageCount) {
                try await writeAtLength { (connection) throws(SQLError) in
                    try connection.uncount(page, of: project, on: day)
                }
            }
        }
    }
}
