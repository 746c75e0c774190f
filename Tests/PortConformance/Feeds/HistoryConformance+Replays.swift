import EventHistories
import Leaderboards
import ShardModel

extension HistoryConformance {
    static let replayChecks = [
        Check("A leaderboard has one replay, which only one node can move on") { history in
            let (race, team) = (LeaderboardKey(project: "p", id: "race"), LeaderboardKey(project: "p", id: "team"))
            var first = replay("r1", of: race)
            try await history.start(replay("r3", of: team))
            try await history.start(first)
            try expect(try await history.replayedLeaderboards() == [race, team], "both are there")
            try expect(try await history.replay(of: race) == first, "the first as it was stored")
            try expect(try await history.replay(of: team) == replay("r3", of: team), "and the second")
            var slower = first
            (first.progress.place, first.progress.stage) = (EventPlace(turn: 3, number: 4), .ready)
            first.current = first.draft
            first.progress.withoutUsers = ["ann's \"twin\""]
            try expect(try await history.update(&first), "stored")
            try expect(try await history.replay(of: race) == first, "as it was stored")
            slower.progress.scoreCount = 9
            try expect(try await !history.update(&slower), "somebody was faster")
            try await history.start(replay("r2", of: race))
            try expect(try await !history.update(&first), "replaced")
            try await history.remove(first)
            try expect(try await history.replay(of: race)?.id == "r2", "the newer one stays")
            try await history.remove(replay("r2", of: race))
            try expect(try await history.replayedLeaderboards() == [team], "gone")
        },
        Check("A wish for other rules is noted once, and can be taken back until it is carried out") { history in
            let key = LeaderboardKey(project: "p", id: "race")
            let now = Timestamp(seconds: 1_800_000_500)
            var known = replay("r1", of: key)
            try await history.start(known)
            try expect(try await history.exchange(known, isAdopted: false, at: now) == known, "they are there")
            for _ in 0..<2 {
                let wanted = try await history.exchange(known, isAdopted: true, at: now)
                try expect(wanted?.progress.isExchanging == true && wanted?.revision == 1, "wanted once")
            }
            let back = try await history.exchange(known, isAdopted: false, at: now)
            try expect(back?.progress.isExchanging == false, "taken back")
            known = back!
            (known.progress.isExchanging, known.progress.isEnteringNews) = (true, true)
            try expect(try await history.update(&known), "under way")
            let late = try await history.exchange(known, isAdopted: false, at: now)
            try expect(late?.progress.isExchanging == true, "too late to take it back")
            try await history.start(replay("r2", of: key))
            try expect(try await history.exchange(known, isAdopted: true, at: now) == nil, "another one is there")
        },
    ]

    private static func replay(_ id: String, of key: LeaderboardKey) -> Replay {
        let column = Column(name: "points", type: .integer, order: .descending, operator: .sum)
        let progress = Replay.Progress(at: Timestamp(seconds: 1_800_000_000))
        return Replay(key, id: id, by: LeaderboardDefinition(columns: [column]), progress)
    }
}
