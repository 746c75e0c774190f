package import NodeRuntime

/// This region's nodes and the other regions as if they were one.
///
/// Calls about leaderboards of another region go to a gateway there, or to this node's mirror of it if the answer may
/// be old. A gateway routes within its own region only, so there are no loops. All other calls go to `routed`.
package final class RegionalService: Sendable {
    /// Routes within this region.
    package let routed: RoutedService
    package let regions: RegionRouting
    /// This node's mirrors of other regions, by name.
    let mirrors: [String: Node]
    /// The service that `forPlay` returns. Nil if this is it.
    let playTwin: RegionalService?

    package convenience init(_ routed: RoutedService, _ regions: RegionRouting, mirrors: [String: Node] = [:]) {
        self.init(routed, regions, mirrors, playTwin: RegionalService(routed, regions, mirrors, playTwin: nil))
    }

    private init(
        _ routed: RoutedService, _ regions: RegionRouting, _ mirrors: [String: Node], playTwin: RegionalService?
    ) {
        self.playTwin = playTwin
        self.routed = routed
        self.regions = regions
        self.mirrors = mirrors
    }

    package func clusterSupports(revision: Int) -> Bool { routed.clusterSupports(revision: revision) }
    package var hasOlderRegions: Bool { regions.hasOlder }
    package var shardCount: Int { routed.node.configuration.shardCount }
}
