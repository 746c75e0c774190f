import Events
import Formats
import Leaderboards
import ShardModel
import Testing

struct EventDocumentTests {
    private func text(_ type: EventType, _ content: FeedEvent.Content, board: Int = 0) -> String {
        let id = EventID(shard: ShardID(1), record: 2, operation: 3, type: type, board: board, chain: 4)
        let event = FeedEvent(
            id: id, at: Timestamp(rfc3339: "2026-12-24T18:00:00Z")!, key: LeaderboardKey(project: "p", id: "race"),
            content: content)
        var writer = JSONWriter()
        writer.event(EventDocument(event))
        return writer.text
    }

    private func head(_ id: String, _ type: String) -> String {
        #"{"id":"evt_1_2_3_\#(id)_00000004","type":"\#(type)","timestamp":"2026-12-24T18:00:00Z","data":{"leaderboard":"race""#
    }

    @Test func `A score has what the answer to its submission had`() {
        var outcome = SubmissionOutcome(status: .accepted)
        outcome.score = Score([.integer(1 << 60)])
        outcome.previousScore = Score([.integer(7)])
        (outcome.rank, outcome.previousRank) = (Rank(2), Rank(9))
        outcome.windows = [
            WindowOutcome(
                window: "weekly", season: "2026-W52", accepted: true, score: Score([.integer(8)]), rank: Rank(1),
                previousRank: nil)
        ]
        let run = FeedEvent.Scored(
            user: Array("ann \"a\"".utf8), submitted: Score([.integer(8)]),
            reachedAt: Timestamp(rfc3339: "2026-12-24T17:00:00Z")!, outcome: outcome,
            metadata: Array(#"{"car":1}"#.utf8),
            dimensions: [FeedEvent.Dimension(name: "country", value: "NO")])
        #expect(
            text(.scoreChanged, .score(run)) == head("c0", "score.changed")
                + #","user":"ann \"a\"","accepted":true,"score":1152921504606846976,"score_string":"1152921504606846976","#
                + #""previous_score":7,"rank":2,"previous_rank":9,"submitted":{"score":8},"reached_at":"2026-12-24T17:00:00Z","#
                + #""windows":[{"window":"weekly","season":"2026-W52","accepted":true,"score":8,"rank":1,"previous_rank":null}],"#
                + #""dimensions":{"country":"NO"},"metadata":{"car":1}}}"#)
    }

    @Test func `Other events have only what they are about`() {
        let lead = FeedEvent.Lead(user: [65], score: Score([.decimal(1.5)]), window: "weekly", season: "2026-W52")
        #expect(
            text(.leaderChanged, .leader(lead), board: 1) == head("l1", "leader.changed")
                + #","user":"A","window":"weekly","season":"2026-W52","score":1.5}}"#)
        #expect(
            text(.entryRemoved, .removal(FeedEvent.Removal(user: [65]))) == head("r0", "entry.removed")
                + #","user":"A"}}"#)
        // `printf ann | sha256sum`
        let digest = text(.userErased, .erasure(user: Array("ann".utf8)))
        #expect(
            digest.contains(#""digest":"49915e0d7d4b402e3017d010bc1c0e83cac6c797d6c16e66340fe3268693a6a1""#)
                && !digest.contains("ann"))
        #expect(text(.leaderboardDeleted, .deletion) == head("d0", "leaderboard.deleted") + "}}")
        #expect(
            text(.seasonRemoved, .seasonRemoved(window: "w", season: "s"), board: 1)
                == head("g1", "season.removed") + #","window":"w","season":"s"}}"#)
    }

    @Test func `The end of a season names the first places, but nobody who is erased`() throws {
        var end = FeedEvent.End(window: "w", season: "s", entryCount: 2, content: .zero)
        let start = #","window":"w","season":"s","entries":2,"hash":"0-0""#
        #expect(text(.seasonClosed, .seasonClosed(end), board: 1) == head("e1", "season.closed") + start + "}}")
        func entry(_ rank: Int, _ user: String) -> Entry {
            let score = Score([.integer(1 << 60), .decimal(0.1)])
            return Entry(rank: Rank(rank), user: Array(user.utf8), score: score, updatedAt: nil, metadata: nil)
        }
        end.first = [entry(1, "a\"%_\\"), entry(2, "bob")]
        let content = FeedEvent.Content.seasonClosed(end)
        let id = EventID(shard: ShardID(1), record: 2, operation: 3, type: .seasonClosed, board: 1, chain: 4)
        let key = LeaderboardKey(project: "p", id: "race")
        let event = FeedEvent(id: id, at: Timestamp(milliseconds: 0), key: key, content: content)
        let details = EventDocument(event).details
        #expect(details.contains(#""first":[{"rank":1,"user":"a\"%_\\","scores":[1152921504606846976,0.1]"#))
        #expect(details.contains(EventDocument.mention(of: "a\"%_\\")))
        #expect(EventDocument.details(details, without: "a") == nil)
        end.first = [entry(2, "bob")]
        let rest = EventDocument(FeedEvent(id: id, at: event.at, key: key, content: .seasonClosed(end))).details
        #expect(EventDocument.details(details, without: "a\"%_\\") == rest)
    }

    @Test("the end of a season mentions the users of its first places, and nothing else")
    func mentionedUsers() {
        func users(_ details: String) -> [String] {
            let event = EventDocument(
                id: "e", type: .seasonClosed, at: Timestamp(milliseconds: 0), leaderboard: "race", user: nil,
                details: details)
            return event.mentionedUsers.map { String(decoding: $0, as: UTF8.self) }
        }
        let places = #"[{"rank":1,"user":"a\"é","prize":{"user":"x"}},{"user":null},{},{"user":"bob"}]"#
        #expect(users(#""window":"first","first":\#(places),"user":"y""#) == ["a\"é", "bob"])
        for details in ["", #""entries":0"#, #""first":[]"#, #""first":null"#, #""first":[{"user":"a"#] {
            #expect(users(details) == [])
        }
    }
}
