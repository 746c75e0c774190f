import ClusterTopology
package import Leaderboards
package import NodeCalls
import NodeRuntime
import ShardEngine
import ShardModel

extension RegionalService: OtherRegions {
    package var otherRegions: (any OtherRegions)? { self }
    package var playService: any LeaderboardService { playTwin ?? self }

    package func usesMirror(forPlayersOf project: String) -> Bool {
        let home = regions.home(of: LeaderboardKey(directoryOf: project))
        return regions.contact(with: home).isFailing && isMirrored(home)
    }

    package func historyRegions(of key: LeaderboardKey) -> [String?] {
        let former = regions.moved[key].map(regions.formerHomes) ?? []
        return (former + [regions.home(of: key)]).map { $0 == regions.me ? nil : $0 }
    }

    package func historyRegions(ofProject project: String) -> [String] {
        (regions.homes(ofProject: project) + formerRegions(of: project)).filter { $0 != regions.me }
    }

    package func formerRegions(of project: String) -> [String] {
        let former = regions.moved.all.filter { $0.key.project == project }.flatMap(regions.formerHomes)
        return Set(former).subtracting(regions.homes(ofProject: project)).sorted()
    }
}
