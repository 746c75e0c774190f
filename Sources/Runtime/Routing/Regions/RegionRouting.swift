package import ClusterTopology
package import Leaderboards
package import NodeCalls
package import NodeRuntime
internal import ShardModel
internal import Synchronization

/// The home regions of leaderboards, as this node's region sees them.
package final class RegionRouting: Sendable {
    package let me: String
    /// The map that the node started with. It doesn't change while it runs, since places are remembered and contain a
    /// region's number.
    package let map: RegionMap
    let links: any RegionLinks
    /// Exceptions from the map.
    package let moved: MovedHomes
    private let newest: Mutex<(epoch: UInt64, region: String)?> = Mutex(nil)
    private let older = Mutex<[String: Bool]>([:])
    private let contacts = Mutex<[String: RegionContact]>([:])

    /// Precondition: `me` is one of the map's regions.
    package init(_ me: String, of map: RegionMap, links: any RegionLinks, moved: MovedHomes = MovedHomes()) {
        precondition(map.region(named: me) != nil, "a node is in one of the regions")
        self.me = me
        self.map = map
        self.links = links
        self.moved = moved
    }

    /// Notes the epoch of another region's map. If it is higher, leaderboards that this node takes for its own may be
    /// at home elsewhere by now.
    package func note(epoch: UInt64, of region: String) {
        guard epoch > map.epoch else { return }
        newest.withLock { if $0.map({ $0.epoch < epoch }) ?? true { $0 = (epoch, region) } }
    }

    /// Notes whether a region has nodes of an earlier `LogRevision`, and holds back the log's while any has.
    func note(isOlder: Bool, _ region: String, on node: Node) {
        // It may mirror the log, and its gateways decode definitions, entries and runs.
        older.withLock {
            $0[region] = isOlder
            node.note(hasOlderRegions: $0.values.contains(true))
        }
    }

    var hasOlder: Bool { older.withLock { $0.values.contains(true) } }

    func contact(with region: String) -> RegionContact { contacts.withLock { $0[region] } ?? RegionContact() }

    func updateContact(with region: String, _ change: (inout RegionContact) -> Void) {
        guard map.region(named: region) != nil else { return }
        contacts.withLock { change(&$0[region, default: RegionContact()]) }
    }

    /// A higher epoch than this node's, and a region that has it.
    package var newestElsewhere: (epoch: UInt64, region: String)? { newest.withLock { $0 } }

    package func home(of key: LeaderboardKey) -> String { moved[key]?.home ?? map.home(of: key) }

    /// The region to ask about a leaderboard; nil if it is this one.
    func awayHome(of key: LeaderboardKey) throws(ServiceError) -> String? {
        if let problem { throw problem }
        let home = home(of: key)
        return home == me ? nil : home
    }

    /// Throws unless a leaderboard is at home here.
    func expectHome(_ key: LeaderboardKey) throws(ServiceError) {
        guard let home = try awayHome(of: key) else { return }
        if let move = moved[key], move.to != me { throw .homeMoved }
        throw .unavailable(
            "'\(key.id)' is at home in region \(home), not in \(me), by epoch \(map.epoch) of its regions",
            retryAfter: 5)
    }

    /// The error for all requests while the map is outdated; nil if it isn't.
    var problem: ServiceError? {
        guard let newest = newest.withLock({ $0 }) else { return nil }
        return .unavailable(
            "this node's regions have epoch \(map.epoch), and those of region \(newest.region) have \(newest.epoch)",
            retryAfter: 5)
    }

    /// The other regions that may be home to leaderboards of a project.
    func awayHomes(ofProject project: String) -> [String] {
        homes(ofProject: project).filter { $0 != me }
    }

    /// The same with this one.
    func homes(ofProject project: String) -> [String] {
        let reached = Set(moved.all.lazy.filter { $0.key.project == project }.map(\.to))
        return map.regions.map(\.name).filter { reached.contains($0) || map.mayBeHome($0, ofProject: project) }
    }

    /// The regions that a leaderboard may have left, the latest last.
    func formerHomes(before move: HomeMove) -> [String] {
        // Only the last move is known, so after an earlier one it may have been anywhere.
        let former = map.regions.map(\.name).filter { $0 != move.home && (move.turn > 1 || $0 == move.from) }
        return former.filter { $0 != move.from } + former.filter { $0 == move.from }
    }

    /// The nearest other region that mirrors a home.
    ///
    /// - Parameter onlyIfNearer: whether it must be clearly nearer than the home, whose answers are fresh
    func nearestMirror(of home: String, onlyIfNearer: Bool) -> String? {
        let measured = links.mirrors(of: home).compactMap { name in
            links.latency(to: name).map { (latency: $0, name: name) }
        }
        guard let nearest = measured.min(by: { $0 < $1 }) else { return nil }
        guard onlyIfNearer, let latency = links.latency(to: home) else { return nearest.name }
        return map.measuring.isWorthChanging(from: latency, to: nearest.latency) ? nearest.name : nil
    }

    // MARK: Places

    /// The place of a key in its home region, as if that were divided like this one.
    func place(of key: LeaderboardKey, _ here: ShardPlace) -> ShardPlace {
        var place = here
        let home = home(of: key)
        if home != me { place.region = map.regions.firstIndex { $0.name == home } }
        return place
    }

    /// The region of a place; nil if it is this one.
    func region(at place: ShardPlace) -> String? { place.region.map { map.regions[$0].name } }
}
