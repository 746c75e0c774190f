import EventHistories
import Leaderboards

/// When a message is sent again that wasn't taken: the schedule of Standard Webhooks 1.0.0, some three days in all.
enum DeliverySchedule {
    private static let waits: [Int64] = [5, 300, 1800, 7200, 18_000, 36_000, 50_400, 72_000, 86_400]
    /// An endpoint may ask for no longer rest.
    private static let restMax = Duration.seconds(86_400)
    /// An endpoint that accepts nothing for this long is paused.
    static let failingMax = Duration.seconds(5 * 86_400)
    /// How long a message that isn't accepted holds up those behind it.
    static let holdMax = Duration.seconds(3600)

    /// The wait after a number of attempts. Nil after the last one.
    ///
    /// - Parameter jitter: 0 to 1, by which the wait becomes up to a tenth longer
    static func wait(after attemptCount: Int, jitter: Double) -> Duration? {
        guard 1...waits.count ~= attemptCount else { return nil }
        return .milliseconds(Int64(Double(waits[attemptCount - 1] * 1000) * (1 + jitter / 10)))
    }

    /// Until when an endpoint wants to be left alone.
    static func rest(_ answer: Answer, at now: Timestamp) -> Timestamp? {
        let longest = now.advanced(by: restMax)
        if let time = answer.retryAfter { return min(time, longest) }
        // The statuses by which a receiver, or what stands before it, says that it is too much.
        return [429, 502, 504].contains(answer.result.status) ? now.advanced(by: .seconds(5)) : nil
    }
}

extension Delivery {
    /// How it stands after an attempt. One that fails ahead of its time doesn't advance the schedule.
    func after(_ answer: Answer, at time: Timestamp, jitter: Double) -> Delivery {
        var next = self
        next.last = answer.result
        if answer.isThrottled, !answer.isSuccess {
            next.nextAttempt = DeliverySchedule.rest(answer, at: time)
            return next
        }
        if let due = nextAttempt, time < due, !answer.isSuccess, !answer.isFinal {
            next.nextAttempt = max(due, DeliverySchedule.rest(answer, at: time) ?? due)
            return next
        }
        next.attemptCount += 1
        next.firstAttempt = firstAttempt ?? time
        next.nextAttempt = nil
        if answer.isSuccess || answer.isSkipped {
            next.state = .delivered
        } else if !answer.isFinal, let wait = DeliverySchedule.wait(after: next.attemptCount, jitter: jitter) {
            let soonest = time.advanced(by: wait)
            next.nextAttempt = max(soonest, DeliverySchedule.rest(answer, at: time) ?? soonest)
        } else {
            next.state = .failed
        }
        return next
    }
}

/// What came back from an endpoint, if anything did.
struct Answer: Hashable, Sendable {
    var result: DeliveryAttempt.Result
    /// The beginning of the body.
    var text = ""
    /// Nil unless all of it arrived.
    var body: [UInt8]?
    var retryAfter: Timestamp?
    /// Another attempt can't change anything.
    var isFinal = false
    /// When the rate limit resets, if Discord's headers say that it is used up.
    var limitResetsAt: Timestamp?
    /// A chat service's rate limit is reached. That is routine, and doesn't advance the schedule.
    var isThrottled = false
    /// A chat service no longer knows the webhook.
    var isRevoked = false
    /// A chat message is out of date. That isn't a failure, and says nothing about the endpoint.
    var isSkipped = false

    static func skipped(because reason: String) -> Answer {
        var answer = unsent("Not posted, because \(reason).", isFinal: true)
        answer.isSkipped = true
        return answer
    }

    static func unsent(_ problem: String, isFinal: Bool = false) -> Answer {
        Answer(result: .init(status: nil, milliseconds: 0, problem: problem), isFinal: isFinal)
    }

    var isSuccess: Bool { result.problem == nil && result.status.map { 200..<300 ~= $0 } ?? false }
    /// The endpoint doesn't want to be asked again, ever.
    var isGone: Bool { result.status == 410 || isRevoked }
}
