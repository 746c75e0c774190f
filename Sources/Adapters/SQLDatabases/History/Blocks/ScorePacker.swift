internal import EventHistories
internal import Events
internal import Formats
internal import Leaderboards
internal import ShardModel

/// Encodes a project's score events of one turn as blocks of equal size. All scores pass through the same buffers.
final class ScorePacker {
    /// How many scores will be added. Set before the first.
    var total = 0
    private(set) var blocks: [NewBlock] = []
    private let compresses: Bool
    private var added = 0
    private var builder = BlockBuilder(lastTurn: EventPlace.start.turn)
    private var writer = JSONWriter()
    private var leaderboard = ""
    private var score: PackedScore

    init(for first: borrowing FeedEvent, compresses: Bool) {
        self.compresses = compresses
        score = PackedScore(
            place: .start, id: first.id, at: first.at, leaderboard: [], member: PackedMember(bytes: []),
            details: PackedDetails())
    }

    func add(_ event: borrowing FeedEvent, _ run: borrowing FeedEvent.Scored, number: Int64) {
        (score.place.number, score.id, score.at) = (number, event.id, event.at)
        if leaderboard != event.key.id { (leaderboard, score.leaderboard) = (event.key.id, Array(event.key.id.utf8)) }
        score.member.replace(with: EventDocument.utf8(of: run.user))
        writer.removeAll(keepingAtMost: .max)
        writer.details(of: run, at: event.at)
        unsafe score.details.replace(with: writer.written)
        builder.append(score)
        added += 1
        let blockCount = max(1, total / ProjectScores.sealedCountMin)
        guard (added + 1) * blockCount > (blocks.count + 1) * total else { return }
        blocks.append(NewBlock(builder, compresses: compresses))
        builder = BlockBuilder(lastTurn: EventPlace.start.turn)
    }
}
