package import Leaderboards
package import ShardModel

// A leaderboard and each of its levels store their own attachments. So an entry that a strike has rewritten needs a copy
// if only another of them has its attachment, and the node must first read that from disk.
extension Striking {
    package func missing(toInheritAfter strike: StrikeResult, on key: LeaderboardKey) -> [MissingPiece] {
        let pieces = shard.missing(for: key)
        guard pieces.isEmpty, let whole = shard.inMemory(key) else { return pieces }
        return rewritten(by: strike, in: whole).compactMap { leaderboard, season in
            guard let season, let index = leaderboard.index(ofSeason: season.id, window: season.window),
                leaderboard.seasons[index].board == nil
            else { return nil }
            return .season(leaderboard: leaderboard.number, window: season.window, season: season.id)
        }
    }

    /// Takes the next step of copying. Call it again with the returned attachment, until that is empty.
    package func inherit(
        _ read: EntryAttachment, after strike: StrikeResult, on key: LeaderboardKey, into record: inout RecordBuilder
    ) throws(Refusal) -> EntryAttachment {
        let (whole, user) = (try shard.defined(key, at: record.time), strike.subject.user)
        let holders = ([whole] + shard.levelNumbers(of: whole).map(shard.residentLeaderboard))
            .filter { $0.awake?.members.attachedPieces != nil && $0.members.find(user) != nil }
        var heirs: [(number: UInt32, ranking: SeasonName, link: AttachmentLink, holder: Leaderboard)] = []
        for (leaderboard, season) in rewritten(by: strike, in: whole) {
            guard let board = leaderboard.board(named: season), let member = leaderboard.members.find(user),
                let slot = board.slot(of: member), board.attachmentLink(at: slot) == nil
            else { continue }
            for holder in holders {
                guard let link = holder.attachmentLink(matching: slot, of: board) else { continue }
                heirs.append((leaderboard.number, board.rankingName, link, holder))
                break
            }
        }
        guard let first = heirs.first,
            shard.submitter.attachmentBytes(of: whole) + first.link.byteCount <= shard.settings.attachmentByteCountMax
        else { return EntryAttachment() }
        let source = first.holder.members.attachment(first.link)
        guard read.digest == source.digest, let bytes = read.bytes else { return source }
        if record.byteCount > record.room.attachmentStartMax { throw record.putOff() }

        // Named by their content, staged parts are right for any attempt.
        let upload = first.link.digest.low
        let prefix = AttachmentNote.upload(upload, of: user)
        guard let rest = shard.attachments.lastPart(of: bytes[...], stagedAt: prefix, in: whole, &record) else {
            return source
        }
        let rankings = heirs.filter { $0.number == first.number && $0.link.digest == first.link.digest }.map(\.ranking)
        let operation = AttachOperation(
            leaderboard: whole.number, user: user, upload: upload, rest: rest,
            targets: [AttachOperation.Target(leaderboard: first.number, rankings: rankings)],
            origin: first.link.origin)
        guard shard.attachments.apply(shard.log(operation, into: &record)) else {
            preconditionFailure("the entries were just found")
        }
        shard.removeNotes(prefix, of: whole, &record)
        return source
    }

    /// Without snapshots, which have no attachments.
    private func rewritten(by strike: StrikeResult, in whole: Leaderboard) -> [(Leaderboard, SeasonName?)] {
        strike.changes.compactMap { change in
            if whole.showsAllTime(change.season?.window ?? "") || change.replacesOnlyMetadata { return nil }
            guard let value = change.level else { return (whole, change.season) }
            let level = LevelKey(whole: whole.key, dimension: value.name, value: value.value)
            return shard.number(of: level, in: whole).map { (shard.residentLeaderboard($0), change.season) }
        }
    }
}

extension StrikeResult.Change {
    /// Whether the entry comes from another score with the same value and time. Links don't tell those two apart.
    var replacesOnlyMetadata: Bool { before?.state == after?.state && before?.metadata != after?.metadata }
}
