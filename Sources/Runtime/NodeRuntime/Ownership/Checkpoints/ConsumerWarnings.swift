internal import Leaderboards
import NodeCalls
internal import StoragePorts

/// Decides when to warn of consumers that keep a log group from being cut.
///
/// A consumer that lags holds up many shards in every round, so there is one line for all, at most once a minute. As
/// long as the log has room, a lagging consumer doesn't concern the operator.
struct ConsumerWarnings {
    private var heldFor: [String: LogConsumer] = [:]
    private var nextTime: Duration?
    private static let interval: Duration = .seconds(60)

    /// Notes consumers that hold up the cut of a shard in a group that is nearly full.
    mutating func note(_ holders: [LogConsumer]) { for holder in holders { heldFor[holder.name] = holder } }

    /// The warning at the end of a round; nil for none.
    ///
    /// - Parameter problem: why the consumers couldn't be listed
    mutating func line(log: String, problem: String?, at now: Duration) -> String? {
        defer { heldFor = [:] }
        guard problem != nil || !heldFor.isEmpty else { return nil }
        if let nextTime, now < nextTime { return nil }
        nextTime = now + Self.interval
        if let problem { return "the consumers of \(log) can't be listed, so it won't be truncated: \(problem)" }
        let holders = heldFor.values.sorted { $0.name < $1.name }.map(\.debt)
        return "\(log) is nearly full and can't be truncated further: \(holders.joined(separator: "; "))"
    }
}
