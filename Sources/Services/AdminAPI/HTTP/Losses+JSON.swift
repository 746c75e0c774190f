import AdminUseCases
import Formats
import Leaderboards
import NodeCalls
import StoragePorts
import UseCases

extension Administration.LossAnswer: AdminDocument {
    var json: JSONValue {
        [
            "shard": .shard(survey.shard), "done": .boolean(isDone),
            "last_record": .number(survey.end?.number), "last_epoch": .number(survey.end?.epoch),
            "made_from": .number(survey.basis), "lost_from": .number(survey.lost?.lowerBound),
            "lost_to": .number(survey.lost?.upperBound), "ahead": .array(survey.ahead.map(\.json)),
            "problems": .strings(survey.problems), "orders": .array(orders.map(\.json)),
        ]
    }
}

extension LossSurvey.Witness {
    fileprivate var json: JSONValue {
        var (word, holder, number): (String, UInt64?, UInt64?) = ("gossip", nil, nil)
        switch source {
        case .gossip: break
        case .node(let node): (word, holder) = ("log", node)
        case .checkpoint(let node, let generation): (word, holder, number) = ("checkpoint", node, generation)
        }
        return [
            "seen_in": .string(word), "node": .node(holder), "generation": .number(number),
            "number": .number(self.number), "epoch": .number(epoch),
        ]
    }
}

/// Releases a quarantined shard without the lost end of its log.
struct LossAcceptance {
    /// The last record that is kept. Nil only reports what would be lost.
    let lastRecord: UInt64?
    let fromCheckpoint: Bool

    /// Nil if the shard is released with its log as it is.
    init?(_ body: ObjectReader) {
        let acceptsLoss = body.flag("accept_loss")
        let dryRun = body.flag("dry_run")
        fromCheckpoint = body.flag("from_checkpoint")
        let hasRecord = body.has("last_record")
        let record = body.integer("last_record", in: 1...Int64.max).map { UInt64($0) }
        guard acceptsLoss else {
            for (name, isThere) in [
                ("dry_run", dryRun), ("last_record", hasRecord), ("from_checkpoint", fromCheckpoint),
            ] where isThere {
                body.findings.add(body.field(name), .unknown, "This field is only allowed with accept_loss.")
            }
            return nil
        }
        lastRecord = dryRun ? nil : record
        if !dryRun, !hasRecord {
            body.findings.add(
                body.field("last_record"), .missing,
                "The number of the log's last record is required. A request with dry_run returns it.")
        }
    }
}
