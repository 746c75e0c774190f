package import ClusterTopology
import Formats
package import NodeCalls
package import UseCases

/// The regions at one moment, as this node sees them.
package struct RegionsState: Sendable {
    package var sight: RegionsSight
    /// The mirrors on this node, by the region's name.
    var mirrors: [String: MirrorSight]

    package var regions: [RegionState] {
        sight.map.regions.map { region in
            RegionState(
                region: region, isHere: region.name == sight.me, gateways: sight.gateways[region.name] ?? [],
                mirror: mirrors[region.name])
        }
    }

    package func region(_ name: String) throws(AdminProblem) -> RegionState {
        guard let region = regions.first(where: { $0.region.name == name }) else {
            throw AdminProblem(.unknownRegion, "This node's regions don't include \(name).")
        }
        return region
    }

    /// Everything that needs attention.
    package var problems: [String] {
        var problems: [String] = []
        let epoch = sight.map.epoch
        if let newest = sight.newestElsewhere {
            problems.append(
                "region \(newest.region) has epoch \(newest.epoch), but this node has \(epoch): it takes no writes "
                    + "until it is restarted with the newer regions file"
            )
        }
        if let refusal = sight.refusal { problems.append("the current regions file isn't in force: \(refusal)") }
        for region in regions where !region.isHere { problems += region.problems(epoch: epoch) }
        return problems
    }
}

/// A region, as this node sees it.
package struct RegionState: Sendable {
    package var region: Region
    /// Whether the node is in it.
    package var isHere: Bool
    package var gateways: [GatewaySight]
    /// Nil if the node doesn't mirror the region.
    package var mirror: MirrorSight?

    package enum Condition: String {
        case here, reachable, unreachable
        /// There are too few measurements to tell.
        case unknown
    }

    package var condition: Condition {
        if isHere { return .here }
        if gateways.contains(where: { $0.latency != nil }) { return .reachable }
        return gateways.contains { $0.failureCount > 0 } ? .unreachable : .unknown
    }

    /// The gateway that gets the requests.
    package var chosen: GatewaySight? { gateways.first { $0.isChosen } }

    /// The highest epoch that its gateways have reported.
    package var epoch: UInt64? { gateways.compactMap(\.epoch).max() }

    package func problems(epoch: UInt64) -> [String] {
        var problems: [String] = []
        switch condition {
        case .here, .unknown: break
        case .unreachable: problems.append("region \(region.name) can't be reached")
        case .reachable:
            for gateway in gateways where gateway.latency == nil && gateway.failureCount > 0 {
                problems.append("gateway \(gateway.address) of region \(region.name) does not answer")
            }
        }
        for gateway in gateways {
            guard let other = gateway.epoch, other < epoch else { continue }
            problems.append(
                "gateway \(gateway.address) of region \(region.name) has epoch \(other), but this node has \(epoch): "
                    + "the gateway takes no writes until it has the newer regions file"
            )
        }
        if let mirror { problems += mirror.problems(of: region.name) }
        return problems
    }
}

extension MirrorSight {
    func problems(of region: String) -> [String] {
        guard state == "ready" else { return ["the mirror of region \(region) is \(state)"] }
        guard let age else { return ["the mirror of region \(region) isn't complete, so its age is unknown"] }
        guard age <= Self.usualAgeMax else {
            return ["the mirror of region \(region) is \(age.components.seconds) s old"]
        }
        return []
    }
}
