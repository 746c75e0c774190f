package import Leaderboards
package import ShardModel

/// What the services ask of a node. Implemented by `Node`, and by stand-ins in tests of a service alone.
///
/// A write returns once it is durable. A read returns only what is durable unless the reader asks for `relaxed`, and is
/// fresh unless the reader accepts an age.
///
/// Each call has a method of its own, beside its type in `Calls/`.
package protocol LeaderboardService: Sendable {
    /// Enters scores and returns an answer for each, in the same order. Submissions to different shards are
    /// independent.
    func submit(
        _ batch: SubmissionBatch, project: String, upload: String?
    ) async throws(ServiceError) -> [SubmissionAnswer]

    /// Answers a question about one leaderboard.
    func answer<Question: LeaderboardQuestion>(
        _ question: Question
    ) async throws(ServiceError) -> Positioned<Question.Answer>

    /// Changes one leaderboard.
    func apply<Change: LeaderboardChange>(
        _ change: Change
    ) async throws(ServiceError) -> Positioned<Change.Answer>

    /// The project's leaderboards in the order of their ids, after `id`.
    func list(
        project: String, after id: String?, limit: Int
    ) async throws(ServiceError) -> [LeaderboardDescription]

    /// The keys of the project's leaderboards and sorted sets in the order of their ids, after `id`. Empty at the end.
    func keys(
        ofProject project: String, after id: String?, countMax: Int
    ) async throws(ServiceError) -> [LeaderboardKey]

    /// The configured number of shards. A cluster may have divided them since.
    var shardCount: Int { get }

    /// The regions that may have leaderboards of a project, beside the one that is home to the project itself.
    func furtherRegions(of project: String) -> [String]

    /// The region that is home to a leaderboard. Nil if it is this node's.
    func foreignHome(of key: LeaderboardKey) -> String?

    /// Nil if there is only one region.
    var otherRegions: (any OtherRegions)? { get }

    /// Whether all running nodes of this region read a `LogRevision`. Ask before using what it introduced.
    func clusterSupports(revision: Int) -> Bool

    /// Whether another region is known to have nodes of an earlier `LogRevision`.
    var hasOlderRegions: Bool { get }

    /// Whether the node serves; if not, why, and how far it is.
    func readiness() async -> Readiness

    /// The same node for work that is called and not awaited, which takes much less time; nil if it has no such way. What can't
    /// be done by work goes through the methods above.
    var shardService: (any SortedSetService)? { get }
}

extension LeaderboardService {
    package func clusterSupports(revision: Int) -> Bool { true }
    package var hasOlderRegions: Bool { false }
    package var otherRegions: (any OtherRegions)? { nil }
    package func furtherRegions(of project: String) -> [String] { [] }
    package func foreignHome(of key: LeaderboardKey) -> String? { nil }
    package var shardService: (any SortedSetService)? { nil }

    /// Returns a call's answer, or nil in place of an expected error.
    func run<Call: LeaderboardCall>(_ call: Call, ignoring isExpected: (ServiceError) -> Bool)
        async throws(ServiceError) -> Call.Answer?
    {
        do throws(ServiceError) {
            return try await call.run(on: self).value
        } catch {
            guard isExpected(error) else { throw error }
            return nil
        }
    }
}

extension LeaderboardService where Self: SortedSetService {
    package var shardService: (any SortedSetService)? { self }

    package func keys(
        ofProject project: String, after id: String?, countMax: Int
    ) async throws(ServiceError) -> [LeaderboardKey] {
        try await keys(of: project, from: .behind(id: id), countMax: countMax)
    }
}

/// An answer, and the position in the log that it reflects.
package struct Positioned<Value: Sendable>: Sendable {
    package var value: Value
    package var position: LogPosition
    /// Its greatest possible age; nil if it is fresh.
    package var age: Duration?

    package init(_ value: Value, at position: LogPosition) {
        self.value = value
        self.position = position
    }

    /// The same, with another value.
    package func map<Other: Sendable>(_ transform: (Value) -> Other) -> Positioned<Other> {
        var other = Positioned<Other>(transform(value), at: position)
        other.age = age
        return other
    }
}

package struct SubmissionAnswer: Sendable {
    package var outcome: Result<SubmissionOutcome, ServiceError>
    package var position: LogPosition
    /// Set by the client's node, and never sent to another.
    package var nameFailure: NameFailure?

    /// Why the name in a score's metadata wasn't stored, as the error code for setting it directly.
    package enum NameFailure: String, Error {
        case invalid = "invalid_name"
        case blocked = "name_blocked"
        case taken = "name_taken"
        case filtered = "request_blocked"
        case forbidden = "foreign_leaderboard"
        case planLimit = "plan_limit"
        case unavailable
    }

    package init(_ outcome: Result<SubmissionOutcome, ServiceError>, at position: LogPosition) {
        self.outcome = outcome
        self.position = position
    }
}

package struct UserEntries: SeasonAnswer {
    package var entries: [Entry?]
    package var total: Int
    package var season: String?
    package var nextReset: Timestamp?
    package var isOverByTestClock: Bool?
}

package struct ReadOptions: Sendable, Hashable {
    /// An `ageMax` that also accepts a follower of unknown age. Clients can't ask for it.
    package static let anyAge = Duration.seconds(1_000_000_000)

    package var metadata = false
    /// Answers from memory, even if a crash could still undo what it shows.
    package var relaxed = false
    /// Accepted age. Up to that, the node that is asked answers from what it has, even if another node owns the shard.
    package var ageMax: Duration?
    /// Accepted age if there is no fresh answer.
    package var ageMaxOnError: Duration?

    package init(
        metadata: Bool = false, relaxed: Bool = false, ageMax: Duration? = nil, ageMaxOnError: Duration? = nil
    ) {
        self.metadata = metadata
        self.relaxed = relaxed
        self.ageMax = ageMax
        self.ageMaxOnError = ageMaxOnError
    }
}
