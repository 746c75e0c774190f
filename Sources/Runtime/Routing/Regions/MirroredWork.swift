internal import Leaderboards
import NodeCalls
import NodeRuntime
internal import ShardEngine

/// Work on a leaderboard of another region, run on this node's mirror of that region. For clients that accept old data.
///
/// If the mirror fails, the work is sent to its home region.
final class MirroredWork: ShardWork {
    private let work: any ShardWork

    /// Precondition: the work changes nothing and has an accepted age.
    init(_ work: any ShardWork) { self.work = work }

    var project: String { work.project }
    var cost: Int { work.cost }
    var isChanging: Bool { false }
    var ageMax: Duration? { work.ageMax }

    func touches(_ isMeant: (LeaderboardKey) -> Bool) -> Bool { work.touches(isMeant) }
    func missing(in shard: Shard) -> [MissingPiece] { work.missing(in: shard) }
    func run(_ step: ShardStep, into record: inout RecordBuilder) { work.run(step, into: &record) }

    func finish(_ result: Result<LogPosition, ServiceError>) {
        if case .success = result { return work.finish(result) }
        work.finish(.failure(.moved(to: nil)))
    }
}

extension RegionalService {
    /// False if the work isn't for a mirror, or this node has none.
    func enqueueAtMirror(_ work: any ShardWork, at place: ShardPlace) -> Bool {
        guard work.ageMax != nil, !work.isChanging, let region = region(at: place), let mirror = mirrors[region]
        else { return false }
        // The other region has its own layout.
        var mirrored: ShardPlace?
        let isScattered = work.touches { key in
            let next = mirror.place(of: key)
            return exchange(&mirrored, with: next).map { $0 != next } ?? false
        }
        guard let mirrored, !isScattered else { return false }
        mirror.enqueue(MirroredWork(work), at: mirrored)
        return true
    }
}

extension Node {
    /// Answers from memory, if that isn't older.
    func answer<Question: LeaderboardQuestion>(_ question: Question, within age: Duration) async throws(ServiceError)
        -> Positioned<Question.Answer>
    {
        var options = question.options
        (options.ageMax, options.ageMaxOnError) = (age, nil)
        return try await answer(question, options)
    }
}
