import Leaderboards
import ShardModel

// Adopted sorted sets. Their operations name the key, so the feed needs to know nothing about them.
extension EventDecoder {
    mutating func read(_ change: AdoptedEntryOperation) throws(ByteReader.Problem) {
        if let key = change.key { namedSet = scored(change.leaderboard, FeedBoard(key: key, definition: .plainSet)) }
        guard let set = namedSet, set.number == change.leaderboard else { throw .invalid("key of an adopted set") }
        let (user, key, old) = (Array(change.member), set.board.key, change.old)
        if causes.cause != .absent { causes.countScore() }
        guard let new = change.new else {
            let removal = FeedEvent.Removal(user: user, score: old?.score, rank: old?.rank)
            return addFrequent(.entryRemoved, on: set, .removal(removal))
        }
        guard countScore(on: set), let at else { return }
        plays.append(Play(key, user: user, arrivedAt: at, reachedAt: at, isChange: true, isFirst: old == nil))
        guard makesScoreEvents else { return }
        var outcome = SubmissionOutcome(status: .accepted)
        (outcome.score, outcome.rank, outcome.isHidden) = (new.score, new.rank, new.isHidden)
        (outcome.previousScore, outcome.previousRank) = (old?.score, old?.rank)
        let run = FeedEvent.Scored(user: user, submitted: new.score, reachedAt: at, outcome: outcome)
        events.append(event(.scoreChanged, of: key, .score(run)))
        if !new.isHidden, !change.defersLeader { addLeads(of: run, on: set.board) }
    }

    mutating func readSetEvent(from reader: inout ByteReader) throws(ByteReader.Problem) {
        let board = FeedBoard(key: try reader.readKey(), definition: .plainSet)
        switch try SetEvent(from: &reader) {
        case .created: add(.leaderboardCreated, of: board, .definition(version: 0))
        case .deleted: add(.leaderboardDeleted, of: board, .deletion)
        case .trimmed: add(.leaderboardChanged, of: board, .definition(version: 0))
        case .hiding(let user, let isHidden): add(isHidden ? .entryHidden : .entryShown, of: board, .mark(user: user))
        case .review(let review): addFrequent(.reviewOpened, on: scored(0, board), .review(review))
        case .leader(let lead):
            if countScore(on: scored(0, board)) { events.append(event(.leaderChanged, of: board.key, .leader(lead))) }
        }
    }
}
