import ControlPlane
import EventHistories
import Leaderboards
import NodeCalls
import Synchronization

extension WebhookSender {
    /// What the work beside the looks tells the next look.
    final class Inbox: Sendable {
        let wakeup: Wakeup
        let isNoting = Atomic(false)
        let isCleaning = Atomic(false)
        /// The requests under way, by project. Each takes a socket.
        let senders = Mutex(FairShare<String>(capacity: 512))
        private let woken = Mutex<Set<EndpointKey>>([])

        init(_ wakeup: Wakeup) { self.wakeup = wakeup }

        fileprivate func wake(_ key: EndpointKey) {
            if woken.withLock({ $0.insert(key).inserted }) { wakeup.signal() }
        }

        fileprivate func takeWoken() -> Set<EndpointKey> { woken.withLock { exchange(&$0, with: []) } }
    }

    /// What is remembered from one look to the next, so that a look costs nothing for idle endpoints.
    struct Round {
        let inbox: Inbox
        private(set) var posts: [EndpointKey: EndpointPost] = [:]
        /// The place of each project's last event.
        private(set) var ends: [String: EventPlace] = [:]
        var alarms: [EndpointKey: Timestamp] = [:]
        /// Endpoints with something to store, and those that had since the last cleaning.
        var unnoted: Set<EndpointKey> = []
        var untrimmed: Set<EndpointKey> = []
        var problem: String?
        var lastCleaning = Duration.zero
        private var endpoints: Endpoints = [:]
        private var selection: (all: Endpoints, share: JobShare, own: Endpoints)?
        private var lastMark: HistoryMark?
        private var lastScan = Duration.zero

        init(_ wakeup: Wakeup = Wakeup()) { inbox = Inbox(wakeup) }

        /// Nil if everything should be read, since a database that was replaced can have changes before the mark. The
        /// more that costs, the less often it happens.
        mutating func mark(at uptime: Duration) -> HistoryMark? {
            if uptime - lastScan >= .milliseconds(5000 + 10 * max(posts.count, ends.count)) { lastMark = nil }
            if lastMark == nil { lastScan = uptime }
            return lastMark
        }

        /// This node's endpoints: the same dictionary, as long as nothing changes.
        mutating func select(_ all: Endpoints, in share: JobShare) -> Endpoints {
            if let selection, selection.share == share, selection.all == all { return selection.own }
            let own = all.filter { share.includes($0.key) }
            selection = (all, share, own)
            return own
        }

        mutating func closeAll() {
            for post in posts.values { post.close() }
            (posts, endpoints, ends, alarms, lastMark) = ([:], [:], [:], [:], nil)
        }

        /// Enters what has changed, and returns the posts that may have something to do.
        mutating func posts(
            concernedBy overview: DeliveryOverview, isComplete: Bool, _ wanted: Endpoints, at now: Timestamp
        ) -> [EndpointPost] {
            var keys = inbox.takeWoken().union(overview.endpoints.keys)
            // Takes constant time while the directory returns the same dictionary.
            if wanted != endpoints { keys.formUnion(update(wanted, isComplete ? overview : nil)) }
            (endpoints, lastMark) = (wanted, overview.mark)
            if isComplete { ends = overview.ends } else { ends.merge(overview.ends) { $1 } }
            for project in overview.ends.keys {
                for endpoint in wanted[project] ?? [] { keys.insert(endpoint.key(in: project)) }
            }
            for (key, alarm) in alarms where alarm <= now { keys.insert(key) }
            return keys.compactMap { posts[$0] }
        }

        /// Returns the endpoints that are new or may have changed.
        private mutating func update(_ wanted: Endpoints, _ complete: DeliveryOverview?) -> [EndpointKey] {
            for (project, old) in endpoints {
                for endpoint in old where wanted[project]?.contains(where: { $0.id == endpoint.id }) != true {
                    posts.removeValue(forKey: endpoint.key(in: project))?.close()
                    alarms[endpoint.key(in: project)] = nil
                }
            }
            var changed: [EndpointKey] = []
            for (project, own) in wanted where own != endpoints[project] {
                for endpoint in own {
                    let key = endpoint.key(in: project)
                    changed.append(key)
                    if let post = posts[key] {
                        post.update(endpoint)
                    } else {
                        let standing = complete.map { $0.endpoints[key] ?? EndpointStanding() }
                        posts[key] = EndpointPost(key, endpoint, standing) { [inbox] in inbox.wake(key) }
                    }
                }
            }
            return changed
        }
    }
}

extension WebhookEndpoint {
    fileprivate func key(in project: String) -> EndpointKey { EndpointKey(project: project, id: id.text) }
}
