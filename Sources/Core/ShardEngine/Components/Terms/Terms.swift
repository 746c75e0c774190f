import Leaderboards
import ShardModel

/// Keeps the setup of the next season from reaching one that has ended, but hasn't closed yet.
///
/// Nothing is stored when a season ends. The first change after that stores the terms that it replaces, once for all
/// such seasons. A closing copies what its result needs, and then the terms can go.
struct Terms {
    let shard: Shard

    /// Stores the present terms, unless no season needs them.
    ///
    /// - Parameter byteCount: what the change itself logs
    private func keep(of whole: Leaderboard, beforeLogging byteCount: Int, into record: inout RecordBuilder)
        throws(Refusal)
    {
        let now = whole.time(at: record.time)
        guard !whole.kind.isLevel, whole.lacksTerms(at: now) else { return }
        let terms = SeasonTerms(
            replacedAt: now, contest: whole.form.definition.contest, retired: whole.retiredHashes)
        if whole.members.notes[terms.key] != nil { return }
        let bytes = terms.encoded
        try record.reserve(record.reservedByteCount + byteCount + bytes.count + record.room.scoreByteCountMax)
        shard.setNote(terms.key, bytes, in: whole, &record)
        removeUnused(of: whole, &record)
    }

    /// A season without scores can get its first until its grace period is over.
    private func removeUnused(of whole: Leaderboard, _ record: inout RecordBuilder) {
        guard whole.hasFormerTerms else { return }
        let (now, grace) = (whole.time(at: record.time), whole.form.definition.windows.map(\.grace).max() ?? .zero)
        let waiting = whole.seasons.filter { !$0.isClosed && !$0.isDraft && !whole.isBackfill($0) }
        for terms in whole.formerTerms {
            guard terms.replacedAt.advanced(by: grace) <= now, record.hasSpareRoom,
                !waiting.contains(where: { terms.apply(to: $0.season, of: $0.window) })
            else { return }
            shard.removeNotes(terms.key, of: whole, &record)
        }
    }

    /// For a test clock that goes back, after which no season has ended.
    func forget(of whole: Leaderboard, into record: inout RecordBuilder) {
        if whole.hasFormerTerms { shard.removeNotes(Note.formerTerms, of: whole, &record) }
    }
}

extension Leaderboard {
    /// Whether a season has ended, can still change, and follows the present definition.
    fileprivate func lacksTerms(at now: Timestamp) -> Bool {
        var ended: [(season: Season, window: String)] = seasons.filter { awaitsClosing($0, at: now) }.map {
            ($0.season, $0.window)
        }
        for window in form.definition.windows {
            guard let season = lastEndedSeason(of: window, at: now), !window.isFinal(season, at: now) else { continue }
            ended.append((season, window.name))
        }
        return ended.contains { formerTerms(of: $0.season, window: $0.window) == nil }
    }

    private func lastEndedSeason(of window: WindowDefinition, at now: Timestamp) -> Season? {
        guard let latest = latestSeason(of: window, at: now) else { return nil }
        if latest.end ?? .never <= now { return latest }
        return season(of: window, at: Timestamp(milliseconds: latest.start.milliseconds - 1))
    }

    fileprivate var retiredHashes: [IDHash] {
        form.definition.dimensions.indices.flatMap { dimension in
            retiredLevels(dimension: dimension).map {
                form.definition.contest.hash(LevelID(dimension: dimension, value: $0), in: self)
            }
        }
    }
}

extension Terms: ShardComponent {
    static var storage: [ComponentStorage] { [.notes(["%": SeasonTerms.self])] }
    static let payer = Payer.project

    func handle(_ event: LifecycleEvent, into record: inout RecordBuilder) throws(Refusal) {
        switch event {
        case .redefinition(let whole, let new), .reranking(let whole, let new):
            if new.contest == whole.form.definition.contest { return }
            try keep(of: whole, beforeLogging: new.encoded.count, into: &record)
        case .retirement(let whole): try keep(of: whole, beforeLogging: 0, into: &record)
        case .closing(let whole, _, _): removeUnused(of: whole, &record)
        case .creation, .deletion, .undeletion, .partialRestore, .erasure, .selfErasure, .projectErasure, .purge,
            .rewrite, .levelClear:
            break
        }
    }

    func mayClose(_: Leaderboard.SeasonSlot, of _: Leaderboard, into _: inout RecordBuilder) -> Bool { true }
    func holds(on _: Prize) -> PrizeHolds { [] }

    /// Terms name no player.
    func export(_ user: [UInt8], from leaderboard: Leaderboard, to data: inout PlayerData) {}
}

extension Shard {
    var terms: Terms { Terms(shard: self) }
}
