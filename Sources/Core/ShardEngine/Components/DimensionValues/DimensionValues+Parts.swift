import Leaderboards
import RankTrees
import ShardModel

// The value of a run dimension is freed with its part.
extension DimensionValues {
    /// The most parts that one atomic submission adds to a dimension.
    private static let headroom = 100

    /// Whether a run needs a new part in a dimension that is nearly full. All parts should be in memory then.
    func isCrowded(_ whole: Leaderboard, for attributes: UnsafeRawBufferPointer) -> Bool {
        let (members, crowd) = (whole.members, shard.settings.partCountMax - Self.headroom)
        var isCrowded = false
        _ = forEachAttribute(in: attributes) { name, value in
            guard let index = whole.form.dimension(named: name), members.usedValueCount(dimension: index) >= crowd,
                !value.isEmpty, !whole.form.playerDimensions.contains(index)
            else { return }
            if members.number(of: Array(value), dimension: index) == nil { isCrowded = true }
        }
        return isCrowded
    }

    /// Frees unused parts ahead of their sweeps, so that none is the reason for refusing a run.
    func makeRoom(for attributes: UnsafeRawBufferPointer, in whole: Leaderboard, into record: inout RecordBuilder) {
        guard !sweeps.isEmpty, isCrowded(whole, for: attributes) else { return }
        let (numbers, end) = (shard.partNumbers(of: whole), record.batchEnd)
        record.work += RecordBuilder.Work.newPart + numbers.count / 32
        for number in numbers where sweeps[number] != nil {
            guard record.hasSpareRoom, record.isBefore(end), isCrowded(whole, for: attributes) else { return }
            guard case .resident(let part)? = shard.leaderboards[number] else { continue }
            record.work += 2
            if missing(toFree: part).isEmpty { sweep(number, into: &record) }
        }
    }

    /// Whether `makeRoom` has left an empty part to its sweep, so that a retry may find room.
    func mayFreeParts(of whole: Leaderboard) -> Bool {
        guard !sweeps.isEmpty else { return false }
        return shard.partNumbers(of: whole).contains { number in
            guard sweeps[number] != nil, case .resident(let part)? = shard.leaderboards[number] else { return false }
            return part.allTime.count == 0
        }
    }

    func missing(toFree part: Leaderboard) -> [MissingPiece] {
        guard part.allTime.count == 0 else { return [] }
        let seasons = part.hasPlayers ? part.seasonsWorthLoading(toFree: 1) : []
        return [shard.missingWhole(shard.whole(of: part.key))].compactMap(\.self) + seasons
    }

    func freeIfUnused(_ part: Leaderboard, into record: inout RecordBuilder) {
        let path = Array(part.key.id.utf8).split(separator: 1, maxSplits: 2)
        guard path.count == 3, let whole = shard.inMemory(shard.whole(of: part.key)), whole.kind == .leaderboard,
            let dimension = whole.form.dimension(named: path[1]),
            let value = whole.members.number(of: Array(path[2]), dimension: dimension), isUnused(part, of: whole)
        else { return }
        shard.discard(part.number, into: &record)
        free([value], dimension: dimension, of: whole, &record)
    }

    private func isUnused(_ part: Leaderboard, of whole: Leaderboard) -> Bool {
        guard part.hasPlayers else { return true }
        guard part.allTime.count == 0, part.seasonsOnDisk.isEmpty,
            part.seasons.allSatisfy({ $0.board?.count ?? 0 == 0 })
        else { return false }
        // A struck score returns to its part if it is restored, unless a moderator has removed its player since.
        let members = part.members
        for member in 0..<UInt32(members.table.slotCapacity) where members.table.contains(member) {
            for strike in whole.strikes(of: members.name(of: member)) where strike.score.removedAt?.milliseconds != .min
            {
                if shard.strikes.parts(of: strike.score, in: whole).contains(where: { $0.number == part.number }) {
                    return false
                }
            }
        }
        return true
    }
}

extension Leaderboard {
    /// If not, no ranking shows an entry, whatever the sealed seasons have stored.
    fileprivate var hasPlayers: Bool {
        members.table.count > members.withdrawn.count || members.withdrawn.keys.contains(where: members.keepsPlaces)
    }
}
