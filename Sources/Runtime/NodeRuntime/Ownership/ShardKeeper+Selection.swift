internal import ClusterTopology
internal import Leaderboards
internal import Logging
import NodeCalls
internal import ShardModel
internal import StoragePorts

// Which shards the node reads, and how it learns the owners of the others: from broadcast claims and releases, from
// gossip, and from a survey of the log where neither names a living owner (docs/internals/log.md).
extension ShardKeeper {
    /// Starts or stops reading a shard's records. A mirror reads all.
    func select(_ id: ShardID, _ isSelected: Bool) {
        guard kept[id].isSelected != isSelected else { return }
        kept[id].isSelected = isSelected
        updateSelection(of: group(of: id))
    }

    func updateSelection(of place: Int) {
        let all = shards(of: place).map(\.id)
        let selected = all.filter { kept[$0].isSelected }
        selections[place].shards = cluster.isMirror || selected.count == all.count ? nil : Set(selected)
    }

    /// Takes the owner of a shard that isn't read from gossip. If that node is gone, a survey finds the owner.
    func takeHint(for id: ShardID, _ view: ClusterView) {
        guard !kept[id].isSelected else { return }
        let rumour = rumour(of: id, in: view)
        if let rumour, rumour.owner.map(view.standing(of:)) ?? .gone == .gone { return }
        kept[id].hint = rumour
    }

    /// Takes a broadcast claim or release. The watch may be far behind it, especially while the node loads shards.
    func hear(announced entry: LogEntry) async {
        guard let shard = shard(entry.record.shard) else { return }
        kept[shard.id].announcedEpoch = entry.record.epoch
        let (word, known) = (LastWord(entry), kept[shard.id])
        guard known.isSelected else { return await learn(word, of: shard) }
        guard !cluster.isMirror, known.hindrance == nil, word.position > known.watch.last?.position ?? .start else {
            return
        }
        // Other followers only redirect requests, and leave reading the record to the watch.
        guard word.heir == me else { return await shard.hear(word) }
        await learn(word, of: shard)
        noteIfReceived(shard.id)
    }

    private func learn(_ word: LastWord, of shard: ShardActor) async {
        let known = kept[shard.id]
        guard !known.remembersLoss, !known.losses.voids(number: word.number, epoch: word.epoch) else { return }
        await saw(word, of: shard)
    }

    /// Reads the last record of shards of which the watch has missed one.
    func findMissedRecords(_ view: ClusterView, _ tasks: inout DiscardingTaskGroup) {
        for shard in shards where kept[shard.id].isSelected && !busy.contains(shard.id) {
            let id = shard.id
            guard kept[id].hindrance == nil, now >= kept[id].nextSearch,
                kept[id].hasMissed(rumour(of: id, in: view), before: completeness[group(of: id)].next)
            else { continue }
            kept[id].nextSearch = now + Self.searchInterval
            tasks.addTask {
                do throws(ReadError) { _ = try await self.look(at: shard) } catch {
                    await self.report("\(error)", inLastRecordOf: id)
                }
            }
        }
    }

    private func report(_ problem: String, inLastRecordOf id: ShardID) {
        guard !Task.isCancelled, surveys[group(of: id)].problems.updateValue(problem, forKey: id) != problem else {
            return
        }
        environment.logger.warning("the last record of shard \(id) can't be read: \(problem)")
    }

    private static let searchInterval = Duration.seconds(5)

    // MARK: Surveys

    /// The timing of a log's surveys, and the failures that they have logged.
    struct SurveyState {
        /// Nil while one is under way.
        var next: Duration? = .zero
        /// When to start from the beginning again, in case a replica has omitted a record. Nil before the first survey.
        var restart: Duration?
        var failure: ReadError?
        var problems: [ShardID: String] = [:]
    }

    private static let surveyInterval = Duration.milliseconds(500)
    private static let restartInterval = Duration.seconds(30)

    func startSurveys(_ view: ClusterView, _ tasks: inout DiscardingTaskGroup) {
        for place in surveys.indices where !cluster.isMirror {
            guard let next = surveys[place].next, now >= next else { continue }
            surveys[place].next = nil
            tasks.addTask { await self.survey(place, view) }
        }
    }

    private func survey(_ place: Int, _ view: ClusterView) async {
        defer { surveys[place].next = now + Self.surveyInterval }
        // The first covers all shards: this node's previous process may have claimed one without telling anybody.
        let isFirst = surveys[place].restart == nil
        let restarts = now >= surveys[place].restart ?? .zero
        let open = shards(of: place).map(\.id).filter { id in
            kept[id].hindrance == nil && (isFirst || !kept[id].isSelected && !kept[id].isSettled(view.standing(of:)))
        }
        let parts = Dictionary(grouping: open) { restarts ? LogPosition.start : kept[$0].surveysFrom }
        for (position, ids) in parts.sorted(by: { $0.key < $1.key }) {
            let survey: LogSurvey
            do throws(ReadError) { survey = try await cluster.logs[place].survey(ids, from: position) } catch {
                if !Task.isCancelled, Swift.exchange(&surveys[place].failure, with: error) != error {
                    environment.logger.warning("can't look up the owners in log group \(place): \(error)")
                }
                return
            }
            for id in ids {
                kept[id].surveysFrom = survey.next
                if let problem = survey.problems[id] { report(problem, inLastRecordOf: id) }
            }
            // All at once: at a node that has just started, requests wait for this.
            await withDiscardingTaskGroup { group in
                for id in ids {
                    guard let tail = survey.tails[id] else { continue }
                    let shard = shards[Int(id.number)]
                    group.addTask { await self.learn(LastWord(tail), of: shard) }
                }
            }
        }
        surveys[place].failure = nil
        if restarts { surveys[place].restart = now + Self.restartInterval }
    }
}

extension ShardActor {
    /// Takes the owner from gossip.
    func hear(owner: NodeID?) {
        guard role == .vacant, let owner, owner.number != environment.configuration.node else { return }
        ownerNumber = owner.number
    }
}
