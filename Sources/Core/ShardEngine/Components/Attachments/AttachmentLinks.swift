import Leaderboards
import RankTrees
import ShardModel

// Links follow their entries in the code that applies operations, so only adding an attachment needs one of its own.
// They are notes and not part of a board, so erasing a player or dropping a season loads no sealed season.

extension Members {
    func attachmentLink(of user: [UInt8], in ranking: SeasonName) -> AttachmentLink? {
        guard let tag = states.attachments?.tags[ranking] else { return nil }
        return notes.read(AttachmentNote.link(tag, user)) { AttachmentNote.value(AttachmentLink.self, in: $0) }
    }

    func setAttachmentLink(_ link: AttachmentLink?, of user: [UInt8], in ranking: SeasonName) {
        let old = attachmentLink(of: user, in: ranking)
        guard let store = states.attachments, link != nil || old != nil else { return }
        let tag: UInt32 = store.tags[ranking] ?? (store.tags.values.max() ?? 0) + 1
        setTag(tag, of: ranking)
        if let link { size.storedBytes += store.retain(link) }
        if let old { size.storedBytes -= store.release(old) }
        changeNotes { $0[AttachmentNote.link(tag, user)] = link?.encoded }
    }

    func evidence(of run: RunID) -> EntryAttachment { attachment(attachmentLink(of: run.encoded, in: .evidence)) }

    func setEvidenceLink(_ link: AttachmentLink?, of run: RunID) {
        setAttachmentLink(link, of: run.encoded, in: .evidence)
    }

    /// Gives a run the attachment of the score that is being entered, if it has one.
    func keepEvidence(for run: RunID) {
        if states.attachments?.recipients != nil { states.attachments?.receivingRun = run }
    }

    /// Describes the attachment of the score that is being entered, if it has one.
    func keepOrigin(_ origin: @autoclosure () -> RunOrigin?) {
        if states.attachments?.recipients != nil { states.attachments?.origin = origin() }
    }

    func removeAttachments(of user: UnsafeRawBufferPointer) {
        guard let store = states.attachments else { return }
        // The result doesn't depend on the dictionary's order.
        for ranking in Array(store.tags.keys) where ranking != .evidence {
            setAttachmentLink(nil, of: Array(user), in: ranking)
        }
    }

    /// - Parameter isDeferred: whether to leave the links to a cleanup
    func removeAttachments(in ranking: SeasonName, isDeferred: Bool) {
        if isDeferred { return abandonAttachments(in: ranking) }
        guard let store = states.attachments, let tag = store.tags[ranking] else { return }
        var freed = 0
        notes.forEachNote(withPrefix: AttachmentNote.linkPrefix(tag)) { _, value in
            freed += store.release(AttachmentNote.value(AttachmentLink.self, in: value))
        }
        size.storedBytes -= freed
        changeNotes { $0.removeAll(withPrefix: AttachmentNote.linkPrefix(tag)) }
        setTag(nil, of: ranking)
    }

    /// Leaves a season's links to a cleanup. They get a name that no season can have, so a season that opens again
    /// doesn't find them, but an erasure does.
    private func abandonAttachments(in ranking: SeasonName) {
        guard let tag = states.attachments?.tags[ranking] else { return }
        setTag(nil, of: ranking)
        setTag(tag, of: .abandoned(tag))
    }

    var firstAbandonedTag: UInt32? { states.attachments?.tags.filter { $0.key == .abandoned($0.value) }.values.min() }

    /// Removes the first links of one dropped season.
    func removeAbandonedAttachments(limit: Int) {
        if let tag = firstAbandonedTag { removeAttachments(in: .abandoned(tag), limit: limit) }
    }

    /// Removes the first links of a ranking, and its tag with the last.
    func removeAttachments(in ranking: SeasonName, limit: Int) {
        guard let store = states.attachments, let tag = store.tags[ranking] else { return }
        let links = notes.first(limit, withPrefix: AttachmentNote.linkPrefix(tag))
        for note in links {
            if let link: AttachmentLink = notes.decoded(note.key) { size.storedBytes -= store.release(link) }
            changeNotes { $0[note.key] = nil }
        }
        if links.count < limit { setTag(nil, of: ranking) }
    }

    fileprivate func setTag(_ tag: UInt32?, of ranking: SeasonName) {
        guard let store = states.attachments, store.tags[ranking] != tag else { return }
        store.tags[ranking] = tag
        let value = tag.map { RankingTag(ranking: ranking, tag: $0).encoded }
        changeNotes { $0[AttachmentNote.tag(of: ranking)] = value }
    }

    /// Keeps the attachment of the score that is being entered from some rankings.
    func withholdAttachment(from rankings: [SeasonName]) {
        states.attachments?.recipients?.removeAll { rankings.contains($0.rankingName) }
    }

    /// In no order.
    var rankingsWithAttachments: [SeasonName] { states.attachments.map { Array($0.tags.keys) } ?? [] }
    var attachmentMemoryBytes: Int { states.attachments?.memoryBytes ?? 0 }
    var attachedPieces: (any AttachedPieces)? { states.attachments }
}

extension SeasonName {
    /// Has the links of runs, by ID. An `AttachOperation` names a run as a season of this window.
    static let evidence = SeasonName(window: "\u{3}", id: "")
    static let allTimeRanking = SeasonName(window: "", id: Season.allTime.id)

    fileprivate static func abandoned(_ tag: UInt32) -> SeasonName { SeasonName(window: "\u{2}", id: String(tag)) }
}

extension Board {
    /// The name of its season slot, or `allTimeRanking`.
    var rankingName: SeasonName {
        let real = SeasonName(window: window ?? "", id: season.id)
        return isDraft ? real.counterpart : real
    }

    func attachmentLink(at slot: UInt32) -> AttachmentLink? {
        guard members.states.attachments != nil else { return nil }
        return members.attachmentLink(of: members.name(of: member(of: slot)), in: rankingName)
    }

    func setAttachmentLink(_ link: AttachmentLink?, at slot: UInt32) {
        var link = link
        link?.stamp = stamp(of: slot)
        members.setAttachmentLink(link, of: members.name(of: member(of: slot)), in: rankingName)
    }

    /// Call this after an entry has changed. It keeps its attachment exactly if it keeps its metadata.
    @inline(__always)
    func updateAttachment(at slot: UInt32, isKept: Bool) {
        if members.states.attachments != nil { relink(at: slot, isKept: isKept) }
    }

    @inline(__always)
    func removeAttachment(at slot: UInt32) {
        if members.states.attachments != nil { setAttachmentLink(nil, at: slot) }
    }

    @inline(__always)
    func attachmentByteCount(at slot: UInt32) -> Int? {
        members.states.attachments == nil ? nil : attachmentLink(at: slot)?.byteCount
    }

    @inline(never)
    private func relink(at slot: UInt32, isKept: Bool) {
        setAttachmentLink(isKept ? attachmentLink(at: slot) : nil, at: slot)
        if !isKept { members.states.attachments?.recipients?.append(self) }
    }

    fileprivate func stamp(of slot: UInt32) -> UInt64 {
        var hasher = ContentHasher(seed: UInt64(bitPattern: updatedAt[Int(slot)]))
        let values = score(of: slot)
        for index in 0..<values.count { hasher.combine(values[index]) }
        return hasher.finalize().low
    }
}

extension Leaderboard {
    /// Gives an entry that a strike or a replay has rewritten the attachment of the player's entry with the same score
    /// and time in another ranking, if there is one.
    func inheritAttachment(of member: UInt32, in board: Board) {
        guard members.states.attachments != nil, let slot = board.slot(of: member),
            !showsAllTime(board.window ?? ""), board.attachmentLink(at: slot) == nil
        else { return }
        if let link = attachmentLink(matching: slot, of: board) { board.setAttachmentLink(link, at: slot) }
    }

    /// The link of an entry here with the same player, score and time as one in any leaderboard's board.
    func attachmentLink(matching slot: UInt32, of board: Board) -> AttachmentLink? {
        guard let at = board.updateTime(of: slot) else { return nil }
        let (user, stamp) = (board.members.name(of: board.member(of: slot)), board.stamp(of: slot))
        let rankings = [board.rankingName.counterpart, SeasonName.allTimeRanking] + slots(at: at).map(\.name)
        return rankings.compactMap { members.attachmentLink(of: user, in: $0) }.first { $0.stamp == stamp }
    }

    /// Call this before the boards of these slots are swapped with those of the other side.
    func exchangeAttachments(of slots: [SeasonSlot]) {
        guard let tags = members.states.attachments?.tags else { return }
        for slot in slots {
            members.setTag(tags[slot.name], of: slot.name.counterpart)
            members.setTag(tags[slot.name.counterpart], of: slot.name)
        }
    }
}

extension Leaderboard {
    /// The attachment's size if the score may set an entry, less the attachments that it frees.
    func attachmentGrowth(by operation: SubmissionOperation, windows: [WindowDefinition], hasDraft: Bool)
        throws(Refusal)
        -> Int
    {
        guard let member = members.table.find(operation.user) else { return operation.attachmentByteCount }
        var timed = operation
        timed.goesByTime = true
        let boards: [Board]
        do { boards = try boardsTakingMetadata(from: timed, of: member) } catch { throw .score(error) }
        let opensSeason = windows.contains {
            $0.snapshotsKept == nil && index(ofSeasonAt: operation.at, window: $0.name) == nil
                && $0.season(at: operation.at) != nil
        }
        guard !boards.isEmpty || opensSeason || hasDraft else { return 0 }
        let replaced = boards.compactMap { board in board.slot(of: member).flatMap(board.attachmentLink(at:)) }
        return operation.attachmentByteCount - (members.states.attachments?.bytesFreed(byReleasing: replaced) ?? 0)
    }
}
