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
    /// - Parameter takesRoom: whether it also needs a share of the last eighth of `pendingBytesMax`, at 256 bytes each
    @inline(__always)
    func admitWaiter(of project: @autoclosure () -> String?, takesRoom: @autoclosure () -> Bool = true)
        throws(ServiceError)
    {
        let free = environment.configuration.waitersMax - commits.waiters.count
        let room = environment.configuration.pendingBytesMax - commits.openByteCount
        if room < environment.configuration.pendingBytesMax / 8, takesRoom() {
            try logShares.take(for: project(), free: min(free, room / 256 + 1))
        } else if free <= commits.waiters.count {
            try logShares.take(for: project(), free: free)
        }
    }
}
