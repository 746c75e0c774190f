package import ControlPlane
import Formats
import Leaderboards
package import NodeCalls
import ShardModel
import StoragePorts
import UseCases

extension ClusterState {
    /// Lets a quarantined shard continue after the last record of its log.
    ///
    /// Two orders are committed together: one gives up the records after that one, the other lifts the quarantine. The
    /// commit fails unless the quarantine is still the one that was in force when all nodes reported that they had
    /// released the shard.
    ///
    /// - Parameter number: the last record of the log, as the operator has seen it
    func acceptLoss(
        _ survey: LossSurvey, endingAt number: UInt64, _ signature: Signature
    ) throws(AdminProblem) -> ClusterDecision {
        let id = survey.shard
        guard let quarantine = order(.quarantine, of: id) else { throw Self.notQuarantined(id) }
        guard let loss = survey.loss else {
            throw AdminProblem(
                .notPossible, "Shard \(id) can't go on from what its log has. " + survey.problems.joined(separator: " ")
            )
        }
        let last = survey.end?.number ?? 0
        guard last == number else {
            throw AdminProblem(.notPossible, "The log of shard \(id) ends with record \(last), not \(number).")
        }
        let order = ClusterOrder(
            .loss, of: cluster, shard: id, reason: loss.point.text, by: signature.by, at: signature.at)
        let lost = survey.lost.map { "records \($0.lowerBound) to \($0.upperBound) are given up" }
        return ClusterDecision(
            action: "shard.accept-loss", target: "\(id)",
            detail:
                "\(lost ?? "no record is known to be missing"); after record \(loss.number), everything up to epoch "
                + "\(loss.epoch) is void; was quarantined: \(quarantine.reason)",
            orders: [order, signature.lifting(quarantine)], released: [id])
    }

    static func notQuarantined(_ id: ShardID) -> AdminProblem {
        AdminProblem(
            .notPossible,
            "Shard \(id) isn't quarantined by an order. Only a shard that all nodes have released can continue "
                + "without its lost records."
        )
    }
}

extension AcceptedLoss {
    /// Nil if the point is invalid.
    package init?(_ point: LossPoint) {
        guard point.hash.utf8.count == 32, let high = UInt64(point.hash.prefix(16), radix: 16),
            let low = UInt64(point.hash.suffix(16), radix: 16)
        else { return nil }
        // The reverse of its `description`.
        let hash = ChainHash(low: low.byteSwapped, high: high.byteSwapped)
        self.init(number: point.number, position: LogPosition(point.position), hash: hash, epoch: point.epoch)
    }

    package var point: LossPoint {
        LossPoint(number: number, position: position.value, hash: hash.description, epoch: epoch)
    }
}
