/// A project's requests in flight on this node, for all its leaderboards.
///
/// Slow requests give up their places, so that runs that hang the verifier don't delay others. The total still bounds
/// the load on a verifier that is slow for everybody.
struct RunRequests {
    private static let placeCount = 16
    private static let countMax = 64
    private static let playerCountMax = 2

    /// Lists of pending runs that are being read. Each takes a place.
    var listingCount = 0
    /// When each player's runs were sent.
    private var sent: [[UInt8]: [Duration]] = [:]

    var isEmpty: Bool { sent.isEmpty && listingCount == 0 }

    /// Retries get half of the places, and half of the total.
    func hasRoom(forRetry isRetry: Bool, at now: Duration) -> Bool {
        let (times, divisor) = (sent.values.joined(), isRetry ? 2 : 1)
        return times.count < Self.countMax / divisor
            && listingCount + times.count { now - $0 < RunQueue.patience } < Self.placeCount / divisor
    }

    /// Runs that hang on many leaderboards must leave requests for the other players.
    func hasRoom(for user: [UInt8]) -> Bool { sent[user]?.count ?? 0 < Self.playerCountMax }

    mutating func begin(for user: [UInt8], at now: Duration) { sent[user, default: []].append(now) }

    mutating func end(for user: [UInt8], begunAt time: Duration?) {
        guard var times = sent[user], let index = times.firstIndex(where: { $0 == time }) else { return }
        times.remove(at: index)
        sent[user] = times.isEmpty ? nil : times
    }
}
