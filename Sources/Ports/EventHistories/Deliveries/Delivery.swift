package import Events
package import Leaderboards
import ShardModel

/// An event on its way to the endpoint of a webhook.
package struct Delivery: Hashable, Sendable {
    package enum State: String, CaseIterable, Sendable {
        /// It is tried now or later.
        case waiting
        case delivered
        /// The last attempt has failed, too.
        case failed
    }

    package var endpoint: EndpointKey
    /// The id of the event, and of the message. An endpoint gets each event under the same id, however often.
    package var event: String
    /// The name of the event's type.
    package var type: String
    /// Empty if it is about the whole project.
    package var leaderboard: String
    /// As in `EventDocument`.
    package var user: String?
    /// The event's place in the history. Nil if it isn't there.
    package var place: EventPlace?
    /// The members of the message's `data`, in JSON without braces, if the event isn't in the history, as a test.
    package var details: String?
    package var queuedAt: Timestamp
    package var state = State.waiting
    package var attemptCount = 0
    package var firstAttempt: Timestamp?
    /// When it is tried again. Nil: as soon as possible.
    package var nextAttempt: Timestamp?
    /// What came of the last attempt.
    package var last: DeliveryAttempt.Result?

    package init(
        of event: String, _ type: String, about leaderboard: String, user: String? = nil, to endpoint: EndpointKey,
        at place: EventPlace?, queuedAt: Timestamp
    ) {
        self.endpoint = endpoint
        self.event = event
        self.type = type
        self.leaderboard = leaderboard
        self.user = user
        self.place = place
        self.queuedAt = queuedAt
    }
}

extension Delivery {
    /// The message types that come of `EventType.bulk`.
    package static let bulkTypes = TopEntry.types + EventType.bulk.filter { !$0.isOutcome }.map(\.name).sorted()

    package var isBulk: Bool { Self.bulkTypes.contains(type) }

    /// Whether it only lists the attempts at a run, which is sent from its shard.
    package var isRun: Bool { type == "run.pending" && details == nil }

    /// What an endpoint gets of an event: the event itself or, of a score, the entries among the first `topCount`.
    package static func all(
        of event: EventDocument, at place: EventPlace, topCount: Int, to endpoint: EndpointKey, queuedAt: Timestamp
    ) -> [Delivery] {
        let messages =
            event.type.isOutcome
            ? TopEntry.all(in: event, count: topCount).map { ($0.id, $0.type) } : [(event.id, event.type.name)]
        return messages.map { id, type in
            Delivery(
                of: id, type, about: event.leaderboard, user: event.user, to: endpoint, at: place, queuedAt: queuedAt)
        }
    }
}

package struct EndpointKey: Hashable, Comparable, Sendable {
    package var project: String
    package var id: String

    package init(project: String, id: String) {
        self.project = project
        self.id = id
    }

    package static func < (left: EndpointKey, right: EndpointKey) -> Bool {
        (left.project, left.id) < (right.project, right.id)
    }
}

/// One request.
package struct DeliveryAttempt: Hashable, Sendable {
    package struct Result: Hashable, Sendable {
        /// The status of the answer. Nil if there was none.
        package var status: Int?
        package var milliseconds: Int
        /// Why there was no answer.
        package var problem: String?

        package init(status: Int?, milliseconds: Int, problem: String? = nil) {
            self.status = status
            self.milliseconds = milliseconds
            self.problem = problem
        }
    }

    package var at: Timestamp
    package var result: Result
    /// The beginning of the answer's body.
    package var answer: String

    package static let answerByteCountMax = 1024

    package init(at: Timestamp, _ result: Result, answer: String = "") {
        self.at = at
        self.result = result
        self.answer = answer
    }
}

/// How an endpoint stands.
package struct EndpointStanding: Hashable, Sendable {
    package struct Pause: Hashable, Sendable {
        package enum Reason: String, CaseIterable, Sendable {
            /// It has answered that it is gone for good (410).
            case gone
            /// No request has succeeded for days.
            case failing
            /// Somebody wanted it.
            case asked
        }

        package var at: Timestamp
        package var reason: Reason

        package init(_ reason: Reason, at: Timestamp) {
            self.reason = reason
            self.at = at
        }
    }

    package struct Health: Hashable, Sendable {
        /// No request has succeeded since.
        package var failingSince: Timestamp?
        /// The endpoint has asked to get nothing before.
        package var restsUntil: Timestamp?

        package init(failingSince: Timestamp? = nil, restsUntil: Timestamp? = nil) {
            self.failingSince = failingSince
            self.restsUntil = restsUntil
        }
    }

    /// Events up to here were looked at.
    package var place = OutletPlace.start
    package var health = Health()
    package var failingSince: Timestamp? { health.failingSince }
    /// Whether any of its deliveries waits.
    package var hasWaiting = false
    package var pause: Pause?
    /// Changes when a person wants something sent, and with the pause.
    package var revision: Int64 = 0
    /// Changes when notices are added.
    package var noticeRevision: Int64 = 0

    package init() {}
}
