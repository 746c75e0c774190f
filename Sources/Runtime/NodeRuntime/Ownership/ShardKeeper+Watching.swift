internal import AsyncIO
internal import ClusterTopology
internal import Leaderboards
internal import Logging
internal import NIOCore
import NodeCalls
internal import ShardModel
internal import StoragePorts

// The keeper reads the selected shards of all logs: for the last record of each, and for the records that followers apply.
extension ShardKeeper {
    /// Runs until cancelled. Starts again when `rewatch` asks for it.
    func watch(group place: Int) async {
        while !Task.isCancelled {
            await withDiscardingTaskGroup { group in
                group.addTask { await self.watchOnce(group: place) }
                for await _ in rewatched[place] { break }
                group.cancelAll()
            }
        }
    }

    private func watchOnce(group place: Int) async {
        completeness[place] = LogCompleteness()
        let log = cluster.logs[place]
        var next: LogPosition?
        while !Task.isCancelled {
            do throws(ReadError) {
                if next == nil { next = try await look(at: log, group: place) }
                completeness[place].read(upTo: next!)
                try await log.follow(selections[place], from: next!) { await self.take($0, of: place) }
            } catch {
                if Task.isCancelled { return }
                if case .newer(let id, let position, let what) = error, let shard = self.shard(id) {
                    // The other shards' records can still be read. Only a mirror gets them in the order of the log.
                    await leaveToNewerNodes(shard, what)
                    if await shard.role == .vacant, !busy.contains(id) { select(id, false) }
                    next = cluster.isMirror ? LogPosition(position.value + 1) : nil
                    continue
                }
                environment.logger.warning("can't watch log group \(place): \(error)")
                lostSight(of: place)
                // Continue at the end: records missed are read for each shard separately.
                next = nil
            }
            try? await environment.clock.sleep(for: Self.retryDelay)
        }
    }

    private static let retryDelay: Duration = .milliseconds(100)

    /// Asks regularly where a log ends. A follower's content is as old as the last end that it has reached.
    func askForEnd(of place: Int) async {
        let log = cluster.logs[place]
        while !Task.isCancelled {
            let askedAt = now
            if let end = try? await log.end() {
                completeness[place].ended(at: end.last, as: askedAt - end.age)
                // The owners have waited as long, and have told other nodes that they are cut off.
                if !reachesLog(place) { lostSight(of: place) }
                // A leader that has lost its majority goes on answering for several seconds.
                let silence = cluster.isMirror ? .zero : max(.zero, end.age - Self.usualEndAgeMax)
                heardAt[place] = max(heardAt[place], now - silence)
            } else {
                lostSight(of: place)
            }
            try? await environment.clock.sleep(atMost: Self.askingInterval)
        }
    }

    private static let askingInterval: Duration = .milliseconds(500)
    private static let usualEndAgeMax: Duration = .seconds(2)

    /// Whether a log has answered lately. If not, this node tells the others, which may then claim its shards.
    func reachesLog(_ place: Int) -> Bool { now - heardAt[place] < cluster.terms.grace }

    var reachesAllLogs: Bool { cluster.logs.indices.allSatisfy(reachesLog) }

    /// Whether a log is late with its answer. When it falls silent for all nodes, this holds on each of them before
    /// `reachesLog` ends on any, although they ask at different moments.
    func awaitsLog(_ place: Int) -> Bool { now - heardAt[place] >= cluster.terms.grace - Self.askingInterval * 1.5 }

    /// The other nodes, as this one should treat them. While one log has no leader, all nodes say that they are cut off.
    /// Each would take itself for the only one left, and claim the shards of the other logs.
    func currentView() -> ClusterView {
        // Another node may need a whole timeout to hear from the new leader, and then gossip must spread that.
        if cluster.logs.indices.contains(where: awaitsLog) { excusesUntil = now + cluster.terms.grace * 2.5 }
        var view = cluster.membership.view()
        if now < excusesUntil { view.excuseCutOff() }
        return view
    }

    /// Finds out how each selected shard of a group ends. Returns the position from which to watch the log.
    ///
    /// Records appended in the meantime must be seen as well, here or by the watch.
    private func look(at log: any SharedLog, group place: Int) async throws(ReadError) -> LogPosition {
        // A mirror may not have everything up to the end that its origin names.
        if !cluster.isMirror, let end = try? await log.end() {
            _ = try await lookOnce(at: log, group: place)
            return max(await log.firstPosition(), end.last.map { LogPosition($0.value + 1) } ?? .start)
        }
        if selections[place].shards == [] { throw .failed("its end isn't known") }
        // The second look sees everything that was there before the first one ended.
        let next = try await lookOnce(at: log, group: place)
        _ = try await lookOnce(at: log, group: place)
        return next
    }

    private func lookOnce(at log: any SharedLog, group place: Int) async throws(ReadError) -> LogPosition {
        var end = await log.firstPosition()
        // A quarantined shard may be unreadable, and must not keep the others from being watched.
        let wanted = shards(of: place).filter {
            kept[$0.id].quarantine == nil && (cluster.isMirror || kept[$0.id].isSelected)
        }
        for start in stride(from: 0, to: wanted.count, by: Self.looksAtOnce) {
            let lasts = try await wanted[start...].prefix(Self.looksAtOnce).concurrentMap {
                shard throws(ReadError) -> LogPosition? in
                do throws(ReadError) { return try await self.look(at: shard) } catch {
                    guard case .newer(_, let position, let what) = error else { throw error }
                    await self.leaveToNewerNodes(shard, what)
                    return position
                }
            }
            for case let last? in lasts { end = max(end, LogPosition(last.value + 1)) }
        }
        return end
    }

    private static let looksAtOnce = 8

    /// Reads a shard's last record, and returns its position.
    func look(at shard: ShardActor) async throws(ReadError) -> LogPosition? {
        guard let tail = try await cluster.logs[group(of: shard.id)].tail(of: shard.id) else { return nil }
        await saw(LastWord(tail), of: shard)
        return tail.position
    }

    func shards(of group: Int) -> [ShardActor] {
        shards.filter { self.group(of: $0.id) == group }
    }

    /// The log group that has a shard's records.
    func group(of id: ShardID) -> Int { Int(id.number) % cluster.logs.count }

    /// Gives owners time to renew their leases once the log is back.
    private func lostSight(of group: Int) {
        let ids = shards(of: group).map(\.id)
        for id in ids { kept[id].watch.lostSight(at: now, spread: spread) }
        noteFailedOwners(of: ids)
        cluster.marks?.requestCheck(of: ids)
    }

    /// Owners that don't answer gossip get no such time. Unless more nodes do answer, this one may be isolated instead.
    func noteFailedOwners(of ids: [ShardID]) {
        var view = cluster.membership.view()
        view.excuseCutOff()
        let failed = Set(owners.values).filter { view.standing(of: $0) != .alive }
        if view.standings.values.count(where: { $0 == .alive }) <= failed.count {
            isolatedUntil = now + cluster.terms.grace * 2.5
        }
        guard now >= isolatedUntil else { return }
        for id in ids where kept[id].owner.map(failed.contains) == true { kept[id].watch.ownerHasFailed() }
    }

    private func take(_ progress: LogProgress, of place: Int) async {
        defer { completeness[place].read(upTo: progress.next) }
        let parts = Dictionary(grouping: progress.entries, by: \.record.shard)
        let changed = parts.keys.sorted().compactMap(shard)
        var words: [ShardID: LastWord] = [:]
        for shard in changed {
            guard let entries = parts[shard.id], let word = entries.last.map(LastWord.init) else { continue }
            if note(word, of: shard.id) { words[shard.id] = word }
            feed?.put(entries, of: shard.id)
        }
        // Together, the shards share the cost of waking their event loops and the threads that apply records.
        let applications = await changed.inspect { [words] shard in
            if let word = words[shard.id] { shard.hear(word) }
            return shard.beginApplying(parts[shard.id] ?? [])
        }
        await withDiscardingTaskGroup { group in
            var running: [(ShardActor, EventLoopFuture<Result<Void, RecoveryError>>)] = []
            for (shard, application) in zip(changed, applications) {
                switch application {
                case .unneeded: noteIfReceived(shard.id)
                case .mustWait: group.addTask { await self.apply(parts[shard.id] ?? [], to: shard) }
                // A handover must not wait for other shards.
                case .begun(let future) where kept[shard.id].watch.last?.isRelease == true:
                    group.addTask { await self.finish([(shard, future)]) }
                case .begun(let future): running.append((shard, future))
                }
            }
            await finish(running)
        }
    }

    private func apply(_ entries: [LogEntry], to shard: ShardActor) async {
        do throws(RecoveryError) {
            try await shard.apply(entries)
            noteIfReceived(shard.id)
        } catch {
            await note(error, at: shard)
        }
    }

    /// Waits for shards that are applying records. Their futures don't fail.
    private func finish(_ running: [(shard: ShardActor, future: EventLoopFuture<Result<Void, RecoveryError>>)]) async {
        guard let loop = running.last?.shard.eventLoop,
            let results = try? await EventLoopFuture.whenAllSucceed(running.map(\.future), on: loop).get()
        else { return }
        for (shard, result) in zip(running.map(\.shard), results) {
            if case .failure(let error) = result { await note(error, at: shard) } else { noteIfReceived(shard.id) }
        }
    }

    /// A gap in a shard's history, or damage, needs an operator. Other errors may be over at the next attempt.
    func note(_ error: RecoveryError, at shard: ShardActor) async {
        if case .gap = error { return await quarantine(shard, "\(error)") }
        if case .newer(_, let what) = error { return await leaveToNewerNodes(shard, what) }
        environment.logger.warning("can't follow shard \(shard.id) yet: \(error)")
    }

    func saw(_ word: LastWord, of shard: ShardActor) async {
        if note(word, of: shard.id) { await shard.hear(word) }
    }

    /// Returns whether the shard should hear the word.
    private func note(_ word: LastWord, of id: ShardID) -> Bool {
        kept[id].watch.saw(word, at: now, spread: spread)
        // Words come from several sources, in any order.
        return kept[id].watch.last?.position == word.position && (kept[id].newerHint == nil || kept[id].isSelected)
    }
}

extension LastWord {
    init(_ tail: LogTail) {
        self.init(
            position: tail.position, epoch: tail.epoch, number: tail.number, node: NodeID(tail.node),
            incarnation: tail.incarnation, isRelease: tail.kind == .release)
    }

    init(_ entry: LogEntry) {
        let record = entry.record
        self.init(
            position: entry.position, epoch: record.epoch, number: record.number, node: NodeID(record.node),
            incarnation: record.incarnation, isRelease: record.kind == .release,
            heir: record.kind == .release ? ReleasePayload.heir(in: record.payload) : nil)
    }
}
