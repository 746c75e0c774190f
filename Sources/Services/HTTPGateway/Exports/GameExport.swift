import AsyncIO
package import EventHistories
import Events
import Formats
package import Leaderboards
package import NodeCalls
import ShardEngine
import ShardModel
package import UseCases

/// The part of a project's export that comes from the shards and the history, in the documents of the HTTP API.
package struct GameExport: Sendable {
    let project: String
    let service: any LeaderboardService & SortedSetService
    let actions: LeaderboardActions
    let history: (any EventHistory)?
    /// A key as Redis clients write it, with the prefix of its database.
    let redisName: @Sendable (LeaderboardKey) -> [UInt8]

    static let pageCount = 500

    package init(
        of project: String, from service: any LeaderboardService & SortedSetService, _ actions: LeaderboardActions,
        history: (any EventHistory)?, redisName: @escaping @Sendable (LeaderboardKey) -> [UInt8]
    ) {
        (self.project, self.service, self.actions) = (project, service, actions)
        (self.history, self.redisName) = (history, redisName)
    }

    /// Asks every shard and history once, because a response that has begun can't explain an error.
    package func prepare() async throws -> ExportWriter.Section {
        for question in try await service.setBansQuestions(of: project) { _ = try await service.answer(question) }
        let regions = try await actions.waitForDeferredScores(of: project, in: history)
        return { output in
            try await writeKeys(to: output)
            try await writeProfiles(to: output)
            try await writeFriends(to: output)
            try await writeBans(to: output)
            try await writeReviews(to: output)
            for region in [nil] + regions.map(Optional.some) {
                try await writeEvents("event", of: project, in: region, to: output)
                try await writeEvents("unranked_score", of: EventQuery.reserve(of: project), in: region, to: output)
            }
        }
    }

    /// - Parameter first: the first page, if it was read already
    func forEachPage(of request: ScanRequest, first: DataScan? = nil, _ body: (DataScan) async throws -> Void)
        async throws
    {
        var (request, known) = (request, first)
        while true {
            try Task.checkCancellation()
            let page = if let page = known.take() { page } else { try await service.apply(request).value }
            try await body(page)
            guard let next = page.next else { return }
            request.cursor = next
        }
    }

    private func writeKeys(to output: ExportWriter) async throws {
        var place = KeyPlace.hash(0)
        while case let keys = try await service.keys(of: project, from: place, countMax: Self.pageCount),
            let last = keys.last
        {
            for batch in keys.map({ ScanRequest($0, PlayerData.Source($0)) }).chunks(of: 4) {
                let pages = try await batch.concurrentMap { try await service.apply($0).value }
                for (request, page) in zip(batch, pages) { try await writeKey(request, first: page, to: output) }
            }
            place = place.following(last)
        }
        for deleted in try await service.deletedLeaderboards(of: project) {
            let request = ScanRequest(deleted.key, PlayerData.Source(deleted.trashKey))
            try await writeKey(request, first: service.apply(request).value, deletedAt: deleted.deletedAt, to: output)
        }
        for adoption in try await service.adoptions(of: project) {
            try await output.add("adoption", json: adoption.json)
        }
    }

    private func writeProfiles(to output: ExportWriter) async throws {
        let key = LeaderboardKey(directoryOf: project)
        try await forEachPage(of: ScanRequest(key, PlayerData.Source(key))) { page in
            for player in page.players where player.name != nil || player.details != nil || !player.logins.isEmpty {
                try await output.add(player.logins.isEmpty ? "profile" : "link") {
                    $0.player(player.user, named: player.name)
                    if let details = player.details { $0.members(of: ProfileDetails(details)) }
                    if !player.logins.isEmpty { $0.member("accounts", json: .strings(player.logins)) }
                }
            }
        }
    }

    private func writeBans(to output: ExportWriter) async throws {
        var last: [UInt8]?
        repeat {
            let users = try await service.banned(project: project, after: last, limit: Self.pageCount)
            for user in users { try await output.add("ban") { $0.player(user) } }
            last = users.last
        } while last != nil
        repeat {
            let blocks = try await service.marks(of: .blocks, last ?? [], in: project, limit: Self.pageCount)
            for block in blocks {
                try await output.add("block") {
                    $0.player(block.user)
                    $0.term(of: block)
                }
            }
            last = blocks.last?.user
        } while last != nil
        for question in try await service.setBansQuestions(of: project) {
            for bans in try await service.answer(question).value {
                for user in bans.users {
                    try await output.add("set_ban") {
                        $0.member("leaderboard", bans.key.id)
                        $0.player(user)
                    }
                }
            }
        }
    }

    private func writeReviews(to output: ExportWriter) async throws {
        var query = ReviewQuery(project: project)
        query.limit = Self.pageCount
        repeat {
            let page = try await actions.reviewQueue.reviews(query)
            for review in page { try await output.add(review) }
            query.after = page.count < query.limit ? nil : page.last.map { ($0.finding.at, $0.id) }
        } while query.after != nil
    }

    /// - Parameter region: nil for this one
    private func writeEvents(_ type: String, of owner: String, in region: String?, to output: ExportWriter) async throws
    {
        // A busy game can add events faster than they are downloaded.
        let end = SystemClock().now().advanced(by: .seconds(60))
        var question = ProjectEventsQuestion(project: owner)
        while let page = try await events(question, in: region) {
            try Task.checkCancellation()
            for event in page.events {
                try await output.add(type) {
                    $0.name("event")
                    $0.event(event)
                }
            }
            let isNewer = SystemClock().now() > end && !page.events.isEmpty && page.events.allSatisfy { $0.at > end }
            if isNewer || !page.hasMore { return }
            question.after = page.end
        }
    }

    private func events(_ question: ProjectEventsQuestion, in region: String?) async throws -> EventPage? {
        if let region { return try await service.otherRegions?.answer(question, in: region) }
        guard let history else { return nil }
        return try await question.answer(from: history)
    }
}

extension ExportWriter {
    func add(_ review: Review) async throws {
        try await add("review") {
            $0.name("review")
            $0.review(review)
        }
    }
}
