internal import ClusterTopology
import Leaderboards
internal import Logging
import NodeCalls
internal import ShardModel
internal import StoragePorts

// Orders of operators about shards. `PlacementTable` follows those about pins and drained nodes.
extension ShardKeeper {
    /// Takes over the quarantines that are ordered.
    func note(_ orders: [ShardID: String]) {
        for id in shardSet.ids {
            let known = kept[id].quarantine
            if let reason = orders[id], known?.isOrdered != true || known?.reason != reason {
                if known == nil { environment.logger.warning("shard \(id) was quarantined by an operator: \(reason)") }
                kept[id].quarantine = Quarantine(reason: reason, isOrdered: true)
            } else if known?.isOrdered == true {
                kept[id].quarantine?.isLifted = orders[id] == nil
            }
        }
    }

    /// What this node has found before a release is looked at again, and reported anew if it is still there.
    func note(releases: [ShardID: Int64]) {
        for (id, release) in releases where shard(id) != nil && release != kept[id].release {
            kept[id].release = release
            endQuarantine(of: [id])
        }
    }

    /// The log seems to end before a record that other nodes know. This node may see it late: it reads the log again
    /// for a while before it has the shard quarantined on all nodes.
    func doubt(_ shard: ShardActor, _ reason: String) async {
        let id = shard.id
        let known = rumour(of: id, in: cluster.membership.view())?.point.number ?? 0
        do throws(ReadError) {
            let tail = try await cluster.logs[group(of: id)].tail(of: id)
            if let tail { await saw(LastWord(tail), of: shard) }
            guard tail?.number ?? 0 < known else {
                kept[id].doubtedSince = nil
                return
            }
        } catch {
            guard case .corrupted = error else {
                kept[id].doubtedSince = nil
                return
            }
        }
        let since = kept[id].doubtedSince ?? now
        kept[id].doubtedSince = since
        guard now - since >= Self.doubtMax else { return }
        kept[id].doubtedSince = nil
        await quarantine(shard, reason)
    }

    private static let doubtMax: Duration = .seconds(10)

    /// Leaves a shard alone because its log is damaged, and has all other nodes do so.
    func quarantine(_ shard: ShardActor, _ reason: String) async {
        guard kept[shard.id].quarantine == nil else { return }
        environment.logger.critical(
            "shard \(shard.id) is quarantined: \(reason)", metadata: ["shard": "\(shard.id)"])
        kept[shard.id].quarantine = Quarantine(reason: reason)
        cluster.marks?.requestCheck(of: [shard.id])
        cluster.orders?.report(shard.id, reason: reason, after: kept[shard.id].release)
        await shard.vacate()
    }

    /// Has shards looked at again because an operator has released them, whether or not this node ever saw an order for
    /// their quarantine.
    func endQuarantine(of shards: [ShardID]) {
        for id in shards where shard(id) != nil { kept[id].quarantine?.isOrdered = true }
    }

    /// Drops a shard from this node. Everything that the node acknowledged is in the log.
    func vacate(_ shard: ShardActor) async {
        if await shard.role == .owner { _ = await shard.handOver(to: nil) }
        await shard.vacate()
    }

    /// Starts again with a shard that was left alone. Damage of the log that is still there is found again.
    func lookAgain(at shard: ShardActor) async {
        let id = shard.id
        let log = cluster.logs[group(of: id)]
        log.endQuarantine(of: id)
        do throws(ReadError) {
            let tail = try await log.tail(of: id)
            guard kept[id].hindrance == .quarantine(isLifted: true) else { return }
            if let problem = kept[id].losses.problem(of: tail) {
                kept[id].quarantine = nil
                return await quarantine(shard, problem)
            }
            kept[id].seenBefore = sight(of: id)
            kept[id].watch = ShardWatch(terms: cluster.terms, at: now, spread: spread)
            kept[id].quarantine = nil
            environment.logger.notice("shard \(id) is no longer quarantined")
            if let tail { await saw(LastWord(tail), of: shard) }
        } catch {
            // An unreadable log isn't damaged: it is tried again.
            guard case .corrupted = error else { return }
            kept[id].quarantine = nil
            await quarantine(shard, "the log is damaged: \(error)")
        }
    }

    // MARK: What operators are told

    /// The moves that these orders would cause.
    func plan(_ orders: PlacementOrders) -> [PlacementPlan.Move] {
        let table = PlacementTable(
            shardSet, on: currentView().profiles, current: owners, orders: orders, zones: zonesOfAbsent)
        return PlacementPlan(from: owners, to: table).moves
    }

    func sight(of id: ShardID) -> LogSight {
        guard shard(id) != nil else { return LogSight() }
        let last = kept[id].watch.last
        let reason = kept[id].quarantine?.reason
        // After a log that ends too early was read again, its last record is an older one. People should know that
        // there was more.
        if let reason, let before = kept[id].seenBefore, before.number > last?.number ?? 0 {
            var sight = before
            sight.quarantine = reason
            return sight
        }
        let target = table.nodes.isEmpty ? nil : table.owner(of: id)?.number
        if reason == nil, let hint = kept[id].newerHint {
            return LogSight(
                number: hint.point.number, epoch: hint.point.epoch, position: hint.point.position,
                owner: hint.owner?.number, heir: nil, target: target, quarantine: nil)
        }
        return LogSight(
            number: last?.number ?? 0, epoch: last?.epoch ?? 0, position: last?.position ?? .start,
            owner: last.flatMap { $0.isRelease ? nil : $0.node.number }, heir: last?.heir?.number,
            target: target, quarantine: reason)
    }
}
