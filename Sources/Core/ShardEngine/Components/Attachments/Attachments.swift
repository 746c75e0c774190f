import Leaderboards
import ShardModel

extension RecordRoom {
    /// How much of an attachment one step logs.
    var attachmentPartByteCount: Int { byteCountMax / 16 * 3 }
    /// Upper bound for what a score logs about runs and its ticket.
    var runByteCountMax: Int { 24 << 10 }
    /// Inheriting attachments waits for the next record if the current one is larger.
    package var attachmentStartMax: Int { byteCountMax / 16 }
}

/// Replays, ghosts and other files that come with a score, and stay as long as its entry.
package struct Attachments {
    let shard: Shard

    /// After this time, staged parts belong to a request that has failed.
    private static let stagingTimeout = Duration.seconds(60)

    /// Returns false if the operation doesn't fit the shard.
    func apply(_ operation: AttachOperation) -> Bool {
        let prefix = AttachmentNote.upload(operation.upload, of: operation.user)
        let bytes = shard.residentLeaderboard(operation.leaderboard).stagedBytes(prefix) + operation.rest
        guard 1...EntryAttachment.byteCountMax ~= bytes.count else { return false }
        let digest = bytes.withUnsafeBytes { ChainHash.digest(of: $0) }
        for target in operation.targets {
            let leaderboard = shard.residentLeaderboard(target.leaderboard)
            let members = leaderboard.members
            guard !target.rankings.isEmpty else { return false }
            let link = AttachmentLink(
                slot: members.attachmentStore().add(bytes), byteCount: bytes.count, digest: digest,
                origin: operation.origin)
            for ranking in target.rankings {
                if ranking.window == SeasonName.evidence.window, let id = RunID(ranking.id) {
                    members.setEvidenceLink(link, of: id)
                    continue
                }
                guard let board = leaderboard.board(named: ranking == .allTimeRanking ? nil : ranking),
                    let member = members.find(operation.user), let slot = board.slot(of: member)
                else { return false }
                board.setAttachmentLink(link, at: slot)
            }
            shard.mayHaveNotes = true
            shard.changed(leaderboard)
            leaderboard.enlist()
        }
        return true
    }

    /// Gives an attachment to the entries that `enter` sets, and to the run that it stores. False if there are none.
    ///
    /// - Parameter rest: what follows the staged parts
    func attach(
        _ rest: [UInt8], upload: UInt64, of user: [UInt8], in whole: Leaderboard, _ levels: [LevelKey],
        _ record: inout RecordBuilder, enter: (inout RecordBuilder) throws(Refusal) -> Void
    ) throws(Refusal) -> Bool {
        // These references also keep the leaderboards from being folded.
        let watched = existingLeaderboards(whole, levels).map(\.members)
        for members in watched { members.attachmentStore().recipients = [] }
        defer {
            for members in watched {
                members.states.attachments?.recipients = nil
                members.states.attachments?.receivingRun = nil
                members.states.attachments?.origin = nil
                if members.states.attachments?.tags.isEmpty == true { members.states.attachments = nil }
            }
        }
        try enter(&record)
        let targets = existingLeaderboards(whole, levels).map { $0.attachmentTarget(for: user) }
            .filter { !$0.rankings.isEmpty }
        if targets.isEmpty { return false }
        let operation = AttachOperation(
            leaderboard: whole.number, user: user, upload: upload, rest: rest, targets: targets,
            origin: shard.mayWrite(revision: 4) ? whole.members.states.attachments?.origin : nil)
        guard apply(shard.log(operation, into: &record)) else {
            preconditionFailure("the attachment's entries were just written")
        }
        return true
    }

    /// Stages the next part and returns nil, unless it is the last one.
    func lastPart(
        of attachment: ArraySlice<UInt8>, stagedAt prefix: [UInt8], in whole: Leaderboard, _ record: inout RecordBuilder
    ) -> [UInt8]? {
        let stagedCount = whole.stagedBytes(prefix).count
        let next = Array(attachment.dropFirst(stagedCount).prefix(shard.settings.records.attachmentPartByteCount))
        if stagedCount + next.count >= attachment.count { return next }
        let part = StagedPart(time: record.time, bytes: next)
        shard.setNote(AttachmentNote.part(of: prefix, at: stagedCount), part.encoded, in: whole, &record)
        return nil
    }

    /// Of a leaderboard and its levels. An upper bound while a level is only on disk.
    func byteCount(of whole: Leaderboard) -> Int {
        var total = 0
        for number in [whole.number] + shard.levelNumbers(of: whole) {
            switch shard.leaderboards[number] {
            case .resident(let leaderboard): total += leaderboard.awake?.members.attachedPieces?.byteCount ?? 0
            case .stored(let stored): total += stored.size.storedBytes
            case nil: break
            }
        }
        return total
    }

    private func existingLeaderboards(_ whole: Leaderboard, _ levels: [LevelKey]) -> [Leaderboard] {
        [whole] + levels.compactMap { shard.number(of: $0, in: whole) }.map(shard.residentLeaderboard)
    }

    func removeAbandonedParts(of leaderboard: Leaderboard, _ record: inout RecordBuilder) {
        var latest: [(upload: [UInt8], time: Timestamp)] = []
        leaderboard.members.notes.forEachNote(withPrefix: AttachmentNote.stagedParts) { key, value in
            let upload = AttachmentNote.upload(ofLevel: key)
            if latest.last?.upload == upload { latest.removeLast() }
            // Reads only the time, since decoding would copy the part.
            latest.append((upload, Timestamp(milliseconds: Int64(littleEndian: value.loadUnaligned(as: Int64.self)))))
        }
        let limit = record.time.advanced(by: .zero - Self.stagingTimeout)
        for part in latest where part.time < limit { shard.removeNotes(part.upload, of: leaderboard, &record) }
    }
}

extension Members {
    fileprivate func attachmentStore() -> AttachmentStore {
        let store = states.attachments ?? AttachmentStore()
        states.attachments = store
        return store
    }
}

extension Leaderboard {
    fileprivate func stagedBytes(_ upload: [UInt8]) -> [UInt8] {
        var bytes: [UInt8] = []
        members.notes.forEachNote(withPrefix: upload) { _, value in
            bytes += AttachmentNote.value(StagedPart.self, in: value).bytes
        }
        return bytes
    }

    fileprivate func attachmentTarget(for user: [UInt8]) -> AttachOperation.Target {
        let member = members.find(user)
        // Without a list, this is a level that the score has created, so it has set every entry.
        let boards: [Board] = members.states.attachments?.recipients ?? ([allTime] + seasons.compactMap(\.board))
        var rankings = boards.filter { board in member.flatMap { board.slot(of: $0) } != nil }.map(\.rankingName)
        if let id = members.states.attachments?.receivingRun {
            rankings.append(SeasonName(window: SeasonName.evidence.window, id: id.description))
        }
        return AttachOperation.Target(leaderboard: number, rankings: rankings)
    }
}

extension Attachments: ShardComponent {
    static var storage: [ComponentStorage] {
        [
            .notes([
                "6": RankingTag.self, "7": AttachmentLink.self, "8": StagedPart.self, "\u{FA}": AttachmentSweep.self,
            ])
        ]
    }
    static let payer = Payer.player

    func handle(_ event: LifecycleEvent, into record: inout RecordBuilder) {
        switch event {
        case .erasure(let erasure), .selfErasure(let erasure):
            // Complete attachments go with their entries.
            erasure.removeNotes(AttachmentNote.uploads(of: erasure.user))
        case .creation, .redefinition, .reranking, .deletion, .undeletion, .partialRestore, .projectErasure, .purge,
            .closing, .rewrite, .retirement, .levelClear:
            break
        }
    }

    func mayClose(_: Leaderboard.SeasonSlot, of _: Leaderboard, into _: inout RecordBuilder) -> Bool { true }
    func holds(on _: Prize) -> PrizeHolds { [] }

    /// The exported rows have their attachments' sizes, and `attachment(of:toExport:isDraft:)` reads them.
    func export(_ user: [UInt8], from leaderboard: Leaderboard, to data: inout PlayerData) {}
}

extension Shard {
    package var attachments: Attachments { Attachments(shard: self) }
}
