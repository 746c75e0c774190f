import Leaderboards
import ShardModel

/// A pass over members that gives each their entries in the draft. It is never stored: a new owner starts another one.
///
/// The history lags behind the log. So it is read up to a mark, and the fill holds back later scores until their
/// member's turn. Scores of members who have had their turn go straight to the draft.
final class DraftFill {
    typealias Mark = (version: UInt32, at: Timestamp)

    /// When each member's entry in one ranking last changed, as a `ReplayedEvent.order`.
    final class Arrivals {
        var orders = PagedColumn<UInt64>(absent: .max)
    }

    /// With more scores held back, half of the members wait for another mark.
    static let heldCountMax = 50_000

    /// The slots of the members who haven't been in a batch.
    var waiting: Range<UInt32>
    /// The members whose turn it is, and what has been read for them.
    var batch: [[UInt8]] = []
    var tallies: [[UInt8]: PlayerTally] = [:]
    /// Members who were erased during their turn. They get another, for the places that they keep without a name.
    var erased: [UInt32] = []
    /// Events may have been read before an erasure, and must not count for a new player with the same name.
    var erasedAt: [[UInt8]: Timestamp] = [:]
    /// Whether the batch's history is complete.
    var isRead = false
    var counts = DraftCounts()
    let levels = LevelFill()
    /// Nil if the history isn't read.
    private(set) var mark: Mark?
    /// Members from this slot on need another mark. Nil if the batch does too.
    private(set) var horizon: UInt32? = .max
    /// Above the orders of the history.
    private(set) var lastOrder: UInt64 = 1 << 63
    private var held: [[UInt8]: (member: UInt32, scores: [ReplayedEvent])] = [:]
    private var heldCount = 0
    private var arrivals: [UInt32: [SeasonName?: Arrivals]] = [:]

    init(waiting: Range<UInt32>) { self.waiting = waiting }

    var wanted: WantedScores? {
        guard let mark, horizon != nil, !isRead, !batch.isEmpty else { return nil }
        return WantedScores(mark: mark.version, markedAt: mark.at, users: batch)
    }

    /// The tallies of the batch stay valid, since they skip what they have seen.
    func setMark(_ mark: Mark?) {
        (self.mark, horizon, held, heldCount, isRead) = (mark, .max, [:], 0, mark == nil)
    }

    /// Returns false if the member has had their turn.
    func holdBack(_ score: ReplayedEvent, of member: UInt32) -> Bool {
        lastOrder += 1
        let isInBatch = tallies[score.user] != nil
        guard isInBatch || waiting.contains(member) else { return false }
        guard mark != nil, let horizon, isInBatch || member < horizon else { return true }
        var score = score
        score.order = lastOrder
        held[score.user, default: (member, [])].scores.append(score)
        heldCount += 1
        if heldCount > Self.heldCountMax { narrow(from: min(horizon, waiting.upperBound)) }
        return true
    }

    func heldScores(of user: [UInt8]) -> [ReplayedEvent] { held[user]?.scores ?? [] }

    /// Ends a user's turn.
    func forget(_ user: [UInt8]) {
        heldCount -= held.removeValue(forKey: user)?.scores.count ?? 0
        levels.tallies[user] = nil
        if tallies.removeValue(forKey: user) != nil, let index = batch.firstIndex(of: user) { batch.remove(at: index) }
    }

    func arrivals(in ranking: SeasonName?, of leaderboard: Leaderboard) -> Arrivals {
        if let known = arrivals[leaderboard.number]?[ranking] { return known }
        let new = Arrivals()
        arrivals[leaderboard.number, default: [:]][ranking] = new
        return new
    }

    private func narrow(from end: UInt32) {
        guard end > waiting.lowerBound else { return (horizon, held, heldCount) = (nil, [:], 0) }
        let middle = waiting.lowerBound + (end - waiting.lowerBound) / 2
        horizon = middle
        held = held.filter { $1.member < middle || tallies[$0] != nil }
        heldCount = held.values.reduce(0) { $0 + $1.scores.count }
    }
}
