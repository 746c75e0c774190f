import ClusterTopology
import ControlPlane
import Formats
package import Leaderboards
import Logging
package import NodeCalls
import ShardModel
import StoragePorts
package import UseCases

// Operations on regions, for operators.
extension Administration {
    func regionInspection(_ call: AdminCall) throws -> any RegionInspection {
        try call.administrator.check(.operate, in: nil)
        guard let regions = hooks.regions else {
            throw AdminProblem(.noRegions, "This node's settings name no regions: see region and regions-file.")
        }
        return regions
    }

    /// - Parameter shown: the region of which all details are requested; nil for all regions, without asking their logs
    package func regionsState(showing shown: String? = nil, _ call: AdminCall) async throws -> RegionsState {
        let inspection = try regionInspection(call)
        var state = RegionsState(sight: await inspection.regions(), mirrors: [:])
        if let shown { _ = try state.region(shown) }
        for region in state.sight.map.regions where shown == nil || region.name == shown {
            state.mirrors[region.name] = await inspection.mirror(of: region.name, askingLogs: shown != nil)
        }
        return state
    }

    /// Begins to move a leaderboard to a region. Returns whether it is there. The client repeats the request until it is.
    package func move(_ key: LeaderboardKey, to region: String, _ call: AdminCall) async throws -> Bool {
        let inspection = try regionInspection(call)
        let state = RegionsState(sight: await inspection.regions(), mirrors: [:])
        _ = try state.region(region)
        if let known = state.sight.moves.first(where: { $0.key == key }), known.to == region {
            return known.home == region
        }
        let begun: HomeMove?
        do throws(ServiceError) { begun = try await inspection.move(key, to: region) } catch {
            guard error == .refused(.unknownLeaderboard) else { throw AdminProblem(error) }
            throw AdminProblem(.notPossible, "Project \(key.project) has no leaderboard '\(key.id)'.")
        }
        guard let begun else { return true }
        try await audit(call, "region.move", "\(key.project)/\(key.id)", detail: "from \(begun.from) to \(region)")
        return begun.home == region
    }

    /// Takes one step of a promotion. The client repeats the request until it is done.
    package func promote(
        _ region: String, acceptsLoss: Bool, dryRun: Bool, _ call: AdminCall
    ) async throws -> PromotionProgress {
        let inspection = try regionInspection(call)
        let state = RegionsState(sight: await inspection.regions(), mirrors: [:])
        guard try !state.region(region).isHere else {
            throw AdminProblem(
                .notPossible, "This node is in region \(region). Promote it on a node of a region that mirrors it.")
        }
        let found: PromotionProgress?
        do {
            found = try await inspection.promote(region, acceptsLoss: acceptsLoss, dryRun: dryRun)
        } catch let refusal as PromotionStep.Refusal {
            throw AdminProblem(.notPossible, "\(refusal).")
        } catch let problem as PromotionProblem {
            throw AdminProblem(.notPossible, "\(problem). Repeat the request later: completed steps stay completed.")
        }
        guard let progress = found else {
            throw AdminProblem(
                .notPossible, "This node doesn't mirror region \(region). Use one that has it in region-mirrors.")
        }
        if !dryRun, let detail = progress.step.changeText {
            let note = note(call, "region.promote", region, detail: detail)
            // The database may have been lost with the region, and must not hold up the promotion.
            do {
                _ = try await store.commit([], note, at: clock())
            } catch {
                hooks.logger.error("the audit log lacks a step of promoting region \(region) (\(detail)): \(error)")
            }
        }
        return progress
    }
}

extension PromotionStep {
    /// The change for the audit log; nil if there was none.
    fileprivate var changeText: String? {
        switch self {
        case .seal(let names): "sealed the origins of \(names.joined(separator: ", "))"
        case .note(let names): "noted where \(names.joined(separator: ", ")) end"
        case .takeOver(let names): "\(names.joined(separator: ", ")) take records"
        case .catchUp, .cut, .done: nil
        }
    }
}
