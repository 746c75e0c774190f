internal import Admission
internal import ControlPlane
internal import Leaderboards
internal import NameRules
internal import Synchronization

/// The counters of a project, which survive changes of its settings.
final class ProjectState: Sendable {
    let identity: RateIdentity
    let month = MonthCounter()
    let devices = Mutex(DeviceUse())
    let nonces = Mutex(NonceTable())
    let traffic = TrafficCounter()
    let served: ServedCounter
    /// They outlast their keys, whose last requests have yet to be reported.
    let servedOfKeys = Mutex<[KeyID: ServedCounter]>([:])
    let filtered = FilterCounter()
    let refusals = RefusalLog()
    let revocations = RevocationList()
    let recent = RecentTraffic()
    let steamCalls = Mutex(SteamTickets.Calls())
    let blockedWords = Mutex((source: [String](), compiled: BlockedWords([])))
    /// Set by `HistoryBackpressure`.
    let scoreRation = ScoreRation()

    init(_ id: ProjectID, listedIn list: ServedProjects) {
        identity = LimitHasher().identity(.project, id.text)
        served = ServedCounter(of: id, in: list)
    }

    func served(of key: KeyID) -> ServedCounter {
        servedOfKeys.withLock { counters in
            if counters[key] == nil { counters[key] = served.makeSibling() }
            return counters[key]!
        }
    }
}

/// Counts the requests of a month.
///
/// It counts the requests of this node since its start, and regularly gets the stored total of all nodes; the greater
/// number applies. So no request counts twice, and those of other nodes count a little late.
final class MonthCounter: Sendable {
    private struct Counted: Sendable {
        var month = Int64.min
        var requests: Int64 = 0

        mutating func begin(_ month: Int64) {
            if self.month != month { self = Counted(month: month) }
        }
    }

    private let counted = Mutex(Counted())

    /// Counts requests; false, without counting any, if they would exceed `limit`.
    func add(_ requests: Int, atMost limit: Int64, at now: Timestamp, onTotal: (Int64) -> Void = { _ in }) -> Bool {
        counted.withLock { counted in
            counted.begin(now.month)
            guard counted.requests + Int64(requests) <= limit else { return false }
            counted.requests += Int64(requests)
            onTotal(counted.requests)
            return true
        }
    }

    func count(at now: Timestamp) -> Int64 { counted.withLock { $0.month == now.month ? $0.requests : 0 } }

    /// Notes the total of all nodes. One of an earlier month is late and has no effect.
    func note(_ total: Int64, in month: Int64) {
        counted.withLock { counted in
            guard month >= counted.month else { return }
            counted.begin(month)
            counted.requests = max(counted.requests, total)
        }
    }
}

extension Timestamp {
    /// The months since January of the year 0, in UTC.
    var month: Int64 {
        let date = CivilTime(self).date
        return Int64(date.year) * 12 + Int64(date.month) - 1
    }
}
