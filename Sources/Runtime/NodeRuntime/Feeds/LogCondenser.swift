internal import EventHistories
internal import Leaderboards
internal import ShardEngine
internal import ShardModel
internal import StoragePorts

/// Makes excerpts of records that are about to be cut, even without the history's database.
///
/// It keeps every record with a rare event, every record that it can't decode for certain, and each project's scores up
/// to an allowance.
struct LogCondenser {
    private struct Progress {
        var latest: UInt64
        var boards: FeedBoards
        /// Projects that have lost scores in earlier excerpts.
        var losers: Set<String> = []
    }

    private var shards: [ShardID: Progress] = [:]
    private var scoreBytes: [String: Int] = [:]
    private var drafts: [ShardID: (excerpt: LogExcerpt, last: LogEntry)] = [:]
    private var checkpoints: [ShardID: [UInt32: FeedBoard?]] = [:]
    /// So that an outage costs one timeout for each batch of excerpts.
    private var hasReaderFailed = false

    /// Skips a shard's records up to one that is in the history or the spool.
    mutating func skip(_ id: ShardID, through record: UInt64, knowing boards: FeedBoards = FeedBoards()) {
        if record > shards[id]?.latest ?? 0 { shards[id] = Progress(latest: record, boards: boards) }
    }

    mutating func add(
        _ entry: LogEntry, allowance: (_ project: String) -> Int, _ feed: NodeFeed, _ environment: ShardEnvironment
    ) async {
        let (id, record) = (entry.record.shard, entry.record)
        guard record.number > shards[id]?.latest ?? 0 else { return }
        // Another node has cut the log meanwhile. An excerpt must not hide that.
        if let last = drafts[id]?.last, record.previousHash != last.hash { return }
        var progress = shards.removeValue(forKey: id) ?? Progress(latest: 0, boards: FeedBoards())
        // Definitions may have changed in records that another node has saved.
        if record.number > progress.latest + 1 { progress.boards = FeedBoards() }
        var excerpt =
            drafts.removeValue(forKey: id)?.excerpt
            ?? LogExcerpt(first: record.number, previousHash: record.previousHash)
        var decoder = EventDecoder(record, hash: entry.hash, choosing: feed.choice)
        decoder.scope = .noScores
        let isCertain = await decode(&decoder, &progress.boards, of: id, feed, environment)
        var isKept = !progress.boards.takeChanges().isEmpty || !isCertain
        isKept = isKept || !decoder.events.isEmpty || !decoder.erased.isEmpty || decoder.division != nil
        let total = decoder.scoreCounts.reduce(0) { $0 + $1.count }
        for (project, count, _) in decoder.scoreCounts where isCertain && count > 0 && excerpt.losses[project] == nil {
            scoreBytes[project, default: 0] += record.payload.count * count / max(total, 1)
            if progress.losers.contains(project) {
                // One gap instead of one for each excerpt.
                excerpt.losses[project] = excerpt.first
            } else if scoreBytes[project]! > allowance(project) {
                excerpt.losses[project] = record.number
                progress.losers.insert(project)
            } else {
                isKept = true
            }
        }
        for (project, _, _) in decoder.scoreCounts where excerpt.losses[project] != nil {
            guard let at = decoder.at else { break }
            let known = excerpt.periods[project] ?? at...at
            excerpt.periods[project] = min(known.lowerBound, at)...max(known.upperBound, at)
        }
        if isKept { excerpt.entries.append(entry) }
        progress.latest = record.number
        shards[id] = progress
        drafts[id] = (excerpt, entry)
    }

    /// The excerpts since the last call.
    mutating func takeExcerpts() -> [LogExcerpt] {
        defer { (drafts, checkpoints, hasReaderFailed) = ([:], [:], false) }
        for id in drafts.keys { shards[id]?.boards.forgetIfMany() }
        return drafts.sorted { $0.key < $1.key }.map { _, draft in
            var excerpt = draft.excerpt
            if excerpt.entries.last?.position != draft.last.position { excerpt.entries.append(draft.last) }
            return excerpt
        }
    }

    /// Takes unknown leaderboards from the newest checkpoint, or on a full disk from the history. Returns false if one
    /// is missing, or if its definition has changed.
    private mutating func decode(
        _ decoder: inout EventDecoder, _ boards: inout FeedBoards, of id: ShardID, _ feed: NodeFeed,
        _ environment: ShardEnvironment
    ) async -> Bool {
        do {
            try await decoder.decode(&boards) { unknown in
                if checkpoints[id] == nil {
                    checkpoints[id] = [:]
                    let foundation = try await FeedFoundation.newest(of: id, environment)
                    checkpoints[id] = foundation.boards
                }
                if let board = checkpoints[id]![unknown] { return board }
                // Otherwise all scores of a purged leaderboard would be kept, and take the space that it has freed.
                let asksReader = !hasReaderFailed && environment.configuration.diskReserve?.isSpaceShort == true
                do {
                    if asksReader, let board = try await feed.reader.board(unknown, of: id) { return board }
                } catch {
                    hasReaderFailed = true
                }
                throw ReplayError.unknownLeaderboard(unknown)
            }
            return !decoder.hasOtherVersion
        } catch {
            return false
        }
    }
}
