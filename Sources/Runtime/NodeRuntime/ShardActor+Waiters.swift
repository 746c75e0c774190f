internal import Leaderboards
import NodeCalls

/// Divides the end of a queue among projects. Only requests that find it crowded are counted, until it next moves.
struct WaiterShares {
    private var late = FairShare<String>(capacity: .max)
    private var isEmpty = true

    @inline(never)
    mutating func take(for project: String?, free: Int) throws(ServiceError) {
        guard let project else { return }
        guard FairShare<String>.admits(held: late[project], free: free, factor: 2) else {
            throw .overloaded(retryAfter: 1)
        }
        late.charge(to: project)
        isEmpty = false
    }

    @inline(__always)
    mutating func reset() { if !isEmpty { self = WaiterShares() } }
}

extension ShardActor {
    /// Throws if the project has its share of the requests that wait for the log.
    ///
    /// - Parameter project: nil if only `admitWrite` limits the request
    @inline(__always)
    func admitWaiter(of project: @autoclosure () -> String?) throws(ServiceError) {
        let free = environment.configuration.waitersMax - commits.waiters.count
        if free <= commits.waiters.count { try logShares.take(for: project(), free: free) }
    }
}
