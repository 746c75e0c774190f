internal import EventDocuments
package import Leaderboards
package import ShardModel

/// A ranking of a leaderboard's earlier scores by other rules.
///
/// They are in a *draft* beside the leaderboard, which gets new scores, too. When it is adopted, both change places: then
/// the draft has the ranking by the former rules, which can be adopted again.
package struct Replay: Hashable, Sendable {
    package enum Stage: String, Codable, Sendable {
        /// There is no draft yet.
        case new
        case filling
        /// The draft has all scores, except for those of the last second or two.
        case ready
        /// `Progress.problem` says why.
        case failed
    }

    package let key: LeaderboardKey
    package let id: String
    /// The rules of the draft.
    package var draft: LeaderboardDefinition
    /// Those of the leaderboard, while both change places.
    package var current: LeaderboardDefinition?
    package var progress: Progress
    /// Each change is stored with the next one.
    package var revision = 0

    package init(_ key: LeaderboardKey, id: String, by draft: LeaderboardDefinition, _ progress: Progress) {
        self.key = key
        self.id = id
        self.draft = draft
        self.progress = progress
    }

    /// How far it is. Times are milliseconds since 1970.
    package struct Progress: Hashable, Sendable, Codable {
        package var stage = Stage.new
        package var startedAt: Int64
        /// When somebody last decided something.
        package var decidedAt: Int64
        /// Whose scores don't count, as in `EventDocument`. Not for the former ranking.
        package var withoutUsers: [String] = []
        package var until: Int64?
        /// Increases when the draft is rebuilt.
        package var attempt = 0
        /// The last event that the draft has.
        package var turn: Int64 = 0
        package var number: Int64 = 0
        package var scoreCount = 0
        /// Scores that the rules don't allow.
        package var refusedCount = 0
        /// Whether the history goes back to the beginning of the leaderboard.
        package var hasBeginning = false
        /// Whether the project keeps scores that changed nothing.
        package var keepsAllScores = false
        /// Whether the leaderboard has the new rules.
        package var isAdopted = false
        /// Whether the draft and the leaderboard are to change places.
        package var isExchanging = false
        /// The version from which on the leaderboard keeps new scores for the draft.
        package var followedVersion: UInt32?
        /// Whether the draft may have got some of those.
        package var isEnteringNews = false
        /// The version with which both have changed places. The draft has everything before.
        package var exchangedVersion: UInt32?
        package var problem: String?
        /// Whether only nodes that skip duplicate events have filled the draft. Other nodes drop the field.
        package var skipsDuplicates: Bool?

        package init(at now: Timestamp) {
            startedAt = now.milliseconds
            decidedAt = now.milliseconds
        }

        package var place: EventPlace {
            get { EventPlace(turn: turn, number: number) }
            set { (turn, number) = (newValue.turn, newValue.number) }
        }
    }
}

extension Replay {
    /// How many days the draft is kept after the last decision. It takes memory, and each score is entered twice.
    package static let days = 7

    /// What the draft leaves out. Nothing, if it has the former ranking.
    package var filter: DraftFilter {
        if progress.isAdopted { return DraftFilter() }
        let users = progress.withoutUsers.compactMap(EventDocument.name(of:))
        return DraftFilter(users: Set(users), until: progress.until.map(Timestamp.init(milliseconds:)))
    }

    /// What the history doesn't have, in sentences. Known once the draft has all scores.
    package var gaps: [String] {
        if progress.stage == .new || progress.stage == .filling { return [] }
        var gaps: [String] = []
        if !progress.hasBeginning {
            gaps.append("The history doesn't go back to the leaderboard's beginning, so earlier scores are missing.")
        }
        if !progress.keepsAllScores {
            gaps.append("Scores that changed no entry weren't kept, since the project's setting history isn't all.")
        }
        return gaps
    }

    /// Whether the draft may have counted a duplicate event at or after a place.
    package func mayHaveDuplicates(from place: EventPlace) -> Bool {
        progress.skipsDuplicates != true && [.filling, .ready].contains(progress.stage) && progress.place >= place
    }

    /// Has the draft filled again from the start. Returns false if it has been adopted, or may have been.
    package mutating func rebuild() -> Bool {
        if progress.isAdopted || progress.isEnteringNews { return false }
        progress.stage = .new
        return true
    }

    /// In one word.
    package var state: String {
        switch progress.stage {
        case .failed: "failed"
        case .new, .filling, .ready:
            switch (progress.isAdopted, progress.isExchanging) {
            case (false, true): "adopting"
            case (true, true): "undoing"
            case (true, false): "adopted"
            case (false, false): progress.stage == .ready ? "ready" : "filling"
            }
        }
    }
}
