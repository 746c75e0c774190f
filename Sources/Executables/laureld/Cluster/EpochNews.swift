import NodeCalls
import Routing
import Synchronization

/// Passes the epochs that gateways report on to the routing, which is created after them.
final class EpochNews: Sendable {
    private let routing = Mutex<RegionRouting?>(nil)

    func use(_ routing: RegionRouting) { self.routing.withLock { $0 = routing } }

    func heard(_ greeting: RegionGreeting) {
        routing.withLock { $0 }?.note(epoch: greeting.epoch, of: greeting.region)
    }
}
