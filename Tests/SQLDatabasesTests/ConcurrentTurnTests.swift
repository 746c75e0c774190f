import Dispatch
import EventHistories
import Events
import Leaderboards
import ShardModel
import TestSupport
import Testing

@testable import SQLDatabases

private let noon = Timestamp(rfc3339: "2026-12-30T12:00:00Z")!

/// A record with one score for each project.
private func part(_ shard: UInt16, _ record: UInt64, _ projects: [String]) -> FeedPart {
    func point(_ number: UInt64) -> ShardPoint { ShardPoint(position: .start, number: number, hash: .zero, epoch: 1) }
    var part = FeedPart(shard: ShardID(shard), after: record == 1 ? nil : point(record - 1), place: point(record))
    var outcome = SubmissionOutcome(status: .accepted)
    (outcome.score, outcome.rank) = (Score([.integer(1)]), Rank(1))
    let run = FeedEvent.Scored(user: [97], submitted: outcome.score, reachedAt: noon, outcome: outcome)
    part.events = projects.enumerated().map { index, project in
        let id = EventID(
            shard: ShardID(shard), record: record, operation: index, type: .scoreChanged, board: 0, chain: 1)
        return FeedEvent(id: id, at: noon, key: LeaderboardKey(project: project, id: "race"), content: .score(run))
    }
    return part
}

extension SQLHistory {
    fileprivate func store(_ part: FeedPart) async throws { _ = try await take([part], upTo: nil, at: noon) }

    fileprivate func page(of project: String, after place: EventPlace = .start) async throws -> EventPage {
        var query = EventQuery(project: project)
        (query.after, query.limit) = (place, 1000)
        return try await events(query)
    }
}

@Suite(.timeLimit(.minutes(20))) struct ConcurrentTurnTests {
    @Test func `A stalled writer holds up no other project, and its late commit is noticed`() async throws {
        try await SQLHistory.with(.postgres) { history in
            try await history.store(part(0, 1, ["slow"]))
            let stalled = FeedTransaction(
                [part(0, 2, ["slow"])], upTo: nil, VolumeChoice(at: noon, .day, keepingDays: 90), .stopped,
                packs: true, compresses: false)
            let (written, signal) = AsyncStream<Void>.makeStream()
            let release = DispatchSemaphore(value: 0)
            async let commit: Void = history.write { (connection) throws(SQLError) in
                defer { signal.finish() }
                _ = try stalled.runConcurrently(on: connection)
                signal.finish()
                release.wait()
            }
            let mark: HistoryMark
            do {
                defer { release.signal() }
                for await _ in written {}
                for record: UInt64 in 1...3 { try await history.store(part(1, record, ["fast"])) }
                mark = try await history.deliveryOverview(since: nil).mark
            }
            try await commit
            let ends = try await history.deliveryOverview(since: mark).ends
            #expect(ends.mapValues { $0.turn < mark.turn } == ["slow": true])
        }
    }

    @Test func `An older node's turn follows all concurrent ones`() async throws {
        try await SQLHistory.with(.postgres) { history in
            for record: UInt64 in 1...5 { try await history.store(part(0, record, ["p"])) }
            let turn = try await history.write { (connection) throws(SQLError) in
                try connection.integer("UPDATE history_turn SET value = value + 1 WHERE id = 1 RETURNING value")
            }
            #expect(turn == 6)
        }
    }

    @Test func `Cursors and continuous backups miss no event of concurrent writers`() async throws {
        try await SQLHistory.with(.postgres) { history in
            var bytes: [UInt8] = []
            var cursor = try await history.changes(since: nil, at: noon).cursor
            try await history.snapshot(at: noon) { bytes += $0 }
            var (seen, place) = ([String](), EventPlace.start)
            for record: UInt64 in 1...41 {
                try await withThrowingDiscardingTaskGroup { writers in
                    for (shard, projects) in [["p"], ["p", "q"], ["r"]].enumerated() where record <= 40 {
                        writers.addTask { try await history.store(part(UInt16(shard), record, projects)) }
                    }
                    for _ in 0...record % 4 {
                        let page = try await history.page(of: "p", after: place)
                        (seen, place) = (seen + page.events.map(\.id), page.end)
                    }
                    let changes = try await history.changes(since: cursor, at: noon)
                    (bytes, cursor) = (bytes + changes.bytes, changes.cursor)
                }
            }
            #expect(seen.count == 80 && Set(seen).count == 80)
            try await SQLHistory.with(.sqlite) { copy in
                var load = HistoryLoad(until: nil)
                _ = try await copy.beginRestore(isResuming: false)
                try await copy.apply(HistoryBackupTests.frames(in: bytes), &load)
                try await copy.finishRestore()
                for project in ["p", "q", "r"] {
                    let (restored, stored) = (try await copy.page(of: project), try await history.page(of: project))
                    #expect(restored == stored)
                }
            }
        }
    }
}
