internal import ClusterTopology
import NodeCalls

// A shared log may be silent for as long as its servers are down, and the append on its way is repeated all that time.
// Clients wait only as long as an election in the log may take (`OwnerLease.silenceMax`).
extension ShardActor {
    /// Commands that were begun may still become durable.
    private static var unknownOutcome: ServiceError {
        .outcomeUnknown("the log has not answered in \(OwnerLease.silenceMax)")
    }

    /// Whether the append on its way has had no outcome for longer than clients wait.
    var isLogSilent: Bool {
        // Asked for every write: the clock is read only if need be.
        guard lease?.appendingSince != nil else { return false }
        return lease?.isLogSilent(at: environment.clock.uptime()) ?? false
    }

    /// Error for commands and questions that come while the log is silent. Nothing was begun.
    var silence: ServiceError {
        lease?.successor.map { .moved(to: $0.number) } ?? .unavailable("the log can't be reached", retryAfter: 1)
    }

    /// Tells those who wait for a silent log that the outcome is unknown. The record stays on its way.
    func endPatience() {
        if isLogSilent { answerWaiters(upTo: .max, .failure(Self.unknownOutcome)) }
    }
}
