import Leaderboards
import ShardModel

/// Keeps a project's `ErasureList`. Precondition: `missingErasures` returns nothing.
struct ErasureLog {
    let shard: Shard
    /// The most entries of a project. An erasure adds two to eight.
    var entryCountMax = 1_000_000

    init(shard: Shard) { self.shard = shard }

    func missingErasures(of project: String) -> [MissingPiece] {
        shard.missingWhole(ErasureList.tombstone(of: project).trashKey).map { [$0] } ?? []
    }

    /// Billed, but outside the quota: otherwise guests who erase themselves could fill a plan for 400 days. This needs
    /// nothing in memory.
    func billedBytes(of project: String) -> Int {
        guard !shard.numbers.trash.tombstones(of: project).isEmpty,
            let number = shard.numbers[ErasureList.tombstone(of: project).trashKey]
        else { return 0 }
        return max(0, (shard.leaderboards[number]?.storedBytes ?? 0) - ErasureList.includedByteCount)
    }

    func lastErasures(of project: String) -> ErasureList.Page {
        erasures(of: project, from: max(0, erasureHead(of: project).count - ErasureList.pageCountMax))
    }

    func erasures(of project: String, from number: Int) -> ErasureList.Page {
        var page = ErasureList.Page(next: number)
        tombstone(of: project)?.members.notes.forEach(from: ErasureList.entryNote(number)) { key, value in
            guard key.starts(with: ErasureList.entryPrefix) else { return false }
            page.entries.append(Note.value(validated: Array(value)))
            page.next = Int(clamping: ValueNote.number(in: key.dropFirst()) &+ 1)
            return page.entries.count < ErasureList.pageCountMax
        }
        return page
    }

    func listErasure(of user: [UInt8], _ kind: ErasureKind, in project: String, into record: inout RecordBuilder)
        throws(Refusal)
    {
        let number = try unlockedHead(of: project, at: record.time).count
        var details: [ErasureList.Detail] = kind == .complete ? [] : [.byPlayer]
        if kind == .keepingBansAndSeats { details.append(.keepsSeats) }
        if shard.bans.hasBan(on: user, in: project) { details.append(.wasBanned) }
        let hashes = [IDHash(of: user)] + details.map { $0.hash(for: user) }
        let tombstone = store(ErasureList.Head(count: number + hashes.count), of: project, &record)
        for (number, hash) in zip(number..., hashes) {
            let new = ErasureList.Entry(player: hash, at: record.time)
            shard.setNote(ErasureList.entryNote(number), new.encoded, in: tombstone, &record)
        }
        // More than were added, so that the list can shrink. A new entry ends the loop at the latest.
        for _ in 0..<16 {
            guard let key = tombstone.members.notes.firstKey(from: ErasureList.entryPrefix),
                let oldest: ErasureList.Entry = tombstone.members.notes.decoded(key)
            else { return }
            if oldest.at.advanced(by: Tombstones.retention) >= record.time {
                let next = Int(clamping: ValueNote.number(in: key.dropFirst())) + 1
                guard number + hashes.count - next >= entryCountMax,
                    let second: ErasureList.Entry = tombstone.members.notes.decoded(ErasureList.entryNote(next))
                else { return }
                let gap = ErasureList.Entry(player: ErasureList.gap, at: max(oldest.at, second.at))
                shard.setNote(ErasureList.entryNote(next), gap.encoded, in: tombstone, &record)
            }
            shard.setNote(key, nil, in: tombstone, &record)
        }
    }

    /// Returns false, and doesn't lock, if the list has grown beyond `count`.
    func lockErasures(of project: String, count: Int, until end: Timestamp, into record: inout RecordBuilder)
        throws(Refusal) -> Bool
    {
        guard try unlockedHead(of: project, at: record.time).count == count else { return false }
        _ = store(ErasureList.Head(count: count, lockedUntil: end), of: project, &record)
        return true
    }

    func unlockErasures(of project: String, lockedUntil end: Timestamp, into record: inout RecordBuilder) {
        let head = erasureHead(of: project)
        if head.lockedUntil == end { _ = store(ErasureList.Head(count: head.count), of: project, &record) }
    }

    private func tombstone(of project: String) -> Leaderboard? {
        shard.numbers[ErasureList.tombstone(of: project).trashKey].map(shard.residentLeaderboard)
    }

    private func erasureHead(of project: String) -> ErasureList.Head {
        tombstone(of: project)?.members.notes.decoded(ErasureList.headNote) ?? ErasureList.Head()
    }

    private func unlockedHead(of project: String, at now: Timestamp) throws(Refusal) -> ErasureList.Head {
        let head = erasureHead(of: project)
        if let end = head.lockedUntil, end > now { throw .objection(.busy) }
        return head
    }

    private func store(_ head: ErasureList.Head, of project: String, _ record: inout RecordBuilder) -> Leaderboard {
        let tombstone =
            tombstone(of: project) ?? shard.tombstones.create(ErasureList.tombstone(of: project), into: &record)
        shard.setNote(ErasureList.headNote, head.encoded, in: tombstone, &record)
        return tombstone
    }
}

extension ErasureLog: ShardComponent {
    static var storage: [ComponentStorage] {
        [.keys(.tombstone), .notes(["1": ErasureList.Entry.self, "2": ErasureList.Head.self])]
    }
    static let payer = Payer.allowance

    func handle(_ event: LifecycleEvent, into record: inout RecordBuilder) {
        switch event {
        // `listErasure` is the first step of an erasure.
        case .erasure, .selfErasure: break
        case .creation, .redefinition, .reranking, .deletion, .undeletion, .partialRestore, .projectErasure, .purge,
            .closing, .rewrite, .retirement, .levelClear:
            break
        }
    }

    func mayClose(_: Leaderboard.SeasonSlot, of _: Leaderboard, into _: inout RecordBuilder) -> Bool { true }
    func holds(on _: Prize) -> PrizeHolds { [] }

    func export(_ user: [UInt8], from leaderboard: Leaderboard, to data: inout PlayerData) {}
}

extension Shard {
    var erasureLog: ErasureLog { ErasureLog(shard: self) }
}
