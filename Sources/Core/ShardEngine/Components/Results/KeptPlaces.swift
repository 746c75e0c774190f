import Leaderboards
import RankTrees
import ShardModel

// Only a moderator frees a place in a closed season. A player who is erased, or hidden by a rule after the closing,
// disappears from its ranking but keeps their place in its result, so that nobody else wins the same prize.
extension Results {
    /// Call this before erasing a member and their reviews. It loads no season.
    func keepPlaces(of user: [UInt8], in leaderboard: Leaderboard, _ record: inout RecordBuilder) {
        let members = leaderboard.members
        guard let member = members.find(user),
            leaderboard.seasons.contains(where: leaderboard.keepsPlaces)
        else { return }
        let erased = ErasedMember(hiddenSince: leaderboard.hidingByOpenReviews(of: member))
        if members.isHidden(member), erased.hiddenSince == nil { return }
        shard.note(Note.erasedMember(named: members.nextPlaceholder), erased, in: leaderboard, &record)
    }
}

extension Leaderboard {

    /// The hidden rows of one tree that keep their places, in order. O(hidden rows of the tree).
    func keptSlots(in tree: UInt32, of ranking: Ranking, _ season: SeasonSlot) -> [UInt32] {
        guard season.isClosed, let board = season.board, let hidden = ranking.hidden, hidden.forest.count(in: tree) > 0
        else { return [] }
        let closing = self[season.note.closing]
        func isAfterClosing(_ hiding: Milestone) -> Bool {
            closing.map { hiding.reviewCount > $0.reviewCount } ?? (time(at: hiding.at) >= season.closesAt)
        }
        var kept: [UInt32] = []
        hidden.forest.forEach(in: tree) { entry in
            let member = board.member(of: entry.slot)
            let isKept =
                if let erased = members.erased(member) {
                    erased.hiddenSince.map(isAfterClosing) ?? true
                } else {
                    hidingByOpenReviews(of: member).map(isAfterClosing) ?? false
                }
            if isKept { kept.append(entry.slot) }
            return true
        }
        return kept
    }
}

extension Members {
    /// Whether the rows of a withdrawn member stay in sealed seasons.
    func keepsPlaces(_ member: UInt32) -> Bool { erased(member) != nil }

    fileprivate func erased(_ member: UInt32) -> ErasedMember? {
        if let known = erasedCache[member] { return known }
        guard withdrawn[member] != nil else { return nil }
        erasedCache[member] = notes.decoded(Note.erasedMember(named: name(of: member)).bytes)
        return erasedCache[member]
    }

    /// Call this before the slot of a withdrawn member is freed.
    func forgetPlaces(of member: UInt32) {
        guard keepsPlaces(member) else { return }
        let key = Note.erasedMember(named: name(of: member)).bytes
        erasedCache[member] = nil
        changeNotes { $0[key] = nil }
    }
}

extension Board {
    /// Hides the row of an erased member, and removes its metadata.
    func keepPlace(at slot: UInt32) {
        setHidden(true, member(of: slot))
        hasNamelessTies = rules.tie == .member
        guard metadata[slot] != nil else { return }
        content -= hash(of: slot)
        ranking.forest.touch(slot)
        drain()
        setMetadata(nil, of: slot)
        content += hash(of: slot)
    }
}
