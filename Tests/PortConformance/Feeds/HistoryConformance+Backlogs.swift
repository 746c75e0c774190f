import EventHistories
import Events
import Leaderboards
import ShardModel

extension HistoryConformance {
    static let backlogChecks = [
        Check("A backlog is drained once, keeps its notes until then, and may leave a gap") { history in
            let (shard, now) = (ShardID(3), Timestamp(seconds: 1_800_000_000))
            let place = ShardPoint(position: LogPosition(90), number: 9, hash: .zero, epoch: 1)
            var backlog = FeedBacklog(of: "p", in: shard, next: 4, at: LogPosition(40), since: now)
            (backlog.last, backlog.parent) = (9, FeedBacklog.Parent(shard: ShardID(1), record: 77))
            let column = Column(name: "s", type: .integer, order: .descending, operator: .sum)
            let board = FeedBoard(
                key: LeaderboardKey(project: "p", id: "race"), definition: LeaderboardDefinition(columns: [column]))
            let notes = [
                BacklogNote(.formerBoard(2, board), in: 5), BacklogNote(.erasure(digest: "abc", operation: 1), in: 7),
            ]
            var part = FeedPart(shard: shard, after: nil, place: place)
            part.backlogs = BacklogUpdate(from: [], to: [backlog], adding: notes)
            _ = try await history.take([part], upTo: nil, at: now)
            try expect(try await history.backlogs() == [backlog], "the backlog is stored")
            try expect(try await history.backlogNotes(of: shard) == notes, "its notes are stored")

            var drained = backlog
            drained.next = 7
            (part.after, part.backlogs) = (place, BacklogUpdate(from: [backlog], to: [drained]))
            part.scoreGaps = [FeedGap(records: 4...5, reason: .cut, project: "p")]
            try expect(try await history.take([part], upTo: nil, at: now) == [shard], "a step is taken")
            try expect(try await history.take([part], upTo: nil, at: now) == [], "a step is taken once")
            try expect(try await history.backlogNotes(of: shard) == [notes[1]], "passed notes are removed")

            let gaps = try await history.gaps()
            try expect(gaps.map(\.gap) == part.scoreGaps, "the gap names its project")
            _ = try await history.fill(gaps[0], through: 4, with: [], PlayTally(), erasing: [], at: now)
            try expect(try await history.gaps().first == gaps[0].rest(after: 4), "the gap can be filled")
        }
    ]
}
