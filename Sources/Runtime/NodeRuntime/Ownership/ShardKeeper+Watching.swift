internal import CommitLogs
internal import Leaderboards
import LogRecords
internal import Logging
import NodeCalls
internal import Placement
internal import ShardModel

// The keeper reads all logs: for the last record of each shard, and for the records that followers apply.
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
                let entries = try await log.watch(.everything, from: next!)
                var iterator = entries.makeRecoveryIterator()
                while let batch = try await iterator.next() {
                    await take(batch)
                    next = LogPosition(batch[batch.count - 1].position.value + 1)
                    completeness[place].read(upTo: next!)
                }
            } catch {
                if Task.isCancelled { return }
                if case .newer(let id, let position, let what) = error, let shard = self.shard(id) {
                    // The other shards' records can still be read.
                    await leaveToNewerNodes(shard, what)
                    next = LogPosition(position.value + 1)
                    continue
                }
                environment.logger.warning("log group \(place) can't be watched: \(error)")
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
                heardAt[place] = now
            } else {
                lostSight(of: place)
            }
            try? await environment.clock.sleep(for: Self.askingInterval)
        }
    }

    private static let askingInterval: Duration = .milliseconds(500)

    /// Whether a log has answered lately. If not, this node tells the others, which may then claim its shards.
    func reachesLog(_ place: Int) -> Bool { now - heardAt[place] < cluster.terms.grace }

    /// Whether a log is late with its answer. When it falls silent for all nodes, this holds on each of them before
    /// `reachesLog` ends on any, although they ask at different moments.
    func awaitsLog(_ place: Int) -> Bool { now - heardAt[place] >= cluster.terms.grace - Self.askingInterval * 1.5 }

    /// Finds out how each shard of a group ends. Returns the position from which to watch the log.
    ///
    /// Shards are read one after the other. Records appended in the meantime must be seen as well, here or by the
    /// watch.
    private func look(at log: any SharedLog, group place: Int) async throws(ReadError) -> LogPosition {
        // A mirror may not have everything up to the end that its origin names.
        if !cluster.isMirror, let end = try? await log.end() {
            _ = try await lookOnce(at: log, group: place)
            return max(await log.firstPosition(), end.last.map { LogPosition($0.value + 1) } ?? .start)
        }
        // The second look sees everything that was there before the first one ended.
        let next = try await lookOnce(at: log, group: place)
        _ = try await lookOnce(at: log, group: place)
        return next
    }

    private func lookOnce(at log: any SharedLog, group place: Int) async throws(ReadError) -> LogPosition {
        var end = await log.firstPosition()
        // A quarantined shard may be unreadable, and must not keep the others from being watched.
        for shard in shards(of: place) where kept[shard.id].quarantine == nil {
            do throws(ReadError) {
                guard let tail = try await log.tail(of: shard.id) else { continue }
                await saw(LastWord(tail), of: shard)
                end = max(end, LogPosition(tail.position.value + 1))
            } catch {
                guard case .newer(_, let position, let what) = error else { throw error }
                await leaveToNewerNodes(shard, what)
                end = max(end, LogPosition(position.value + 1))
            }
        }
        return end
    }

    private func shards(of group: Int) -> [ShardActor] {
        shards.filter { self.group(of: $0.id) == group }
    }

    /// The log group that has a shard's records.
    func group(of id: ShardID) -> Int { Int(id.number) % cluster.logs.count }

    private func lostSight(of group: Int) {
        for shard in shards(of: group) {
            kept[shard.id].watch.lostSight(at: now, spread: spread)
        }
    }

    private func take(_ batch: [LogEntry]) async {
        let parts = Dictionary(grouping: batch, by: \.record.shard).sorted { $0.key < $1.key }
        for (id, entries) in parts where Int(id.number) < shards.count {
            let shard = shards[Int(id.number)]
            await saw(LastWord(entries[entries.count - 1]), of: shard)
            feed?.put(entries, of: id)
            do throws(RecoveryError) {
                try await shard.apply(entries)
                noteIfReceived(id)
            } catch {
                await note(error, at: shard)
            }
        }
    }

    /// A gap in a shard's history, or damage, needs an operator. Other errors may be over at the next attempt.
    func note(_ error: RecoveryError, at shard: ShardActor) async {
        if case .gap = error { return await quarantine(shard, "\(error)") }
        if case .newer(_, let what) = error { return await leaveToNewerNodes(shard, what) }
        environment.logger.warning("shard \(shard.id) can't be followed yet: \(error)")
    }

    func saw(_ word: LastWord, of shard: ShardActor) async {
        kept[shard.id].watch.saw(word, at: now, spread: spread)
        await shard.hear(word)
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
