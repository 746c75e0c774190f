import ShardModel

/// What eviction spares while a request loads many levels. Otherwise the first would leave before the last had arrived,
/// and the request would never end.
package struct AwaitedLevels {
    /// The wholes, and all their levels.
    private var numbers: Set<UInt32> = []
    private var seasons: Set<SeasonName> = []

    package init(loading pieces: Set<MissingPiece>, in shard: Shard) {
        for piece in pieces {
            switch piece {
            case .leaderboard(let stored): addWhole(of: stored.number, in: shard)
            case .season(let number, let window, let season):
                addWhole(of: number, in: shard)
                seasons.insert(SeasonName(window: window, id: season))
            case .snapshot, .standings, .hold, .lookup: break
            }
        }
    }

    func contains(_ leaderboard: Leaderboard) -> Bool { numbers.contains(leaderboard.number) }

    func contains(_ slot: Leaderboard.SeasonSlot, of leaderboard: Leaderboard) -> Bool {
        contains(leaderboard) && seasons.contains(slot.name)
    }

    private mutating func addWhole(of number: UInt32, in shard: Shard) {
        guard !numbers.contains(number), let key = shard.leaderboards[number]?.key,
            let whole = shard.inMemory(shard.whole(of: key)), whole.form.hasLevels
        else { return }
        numbers.formUnion(shard.levelNumbers(of: whole) + [whole.number])
    }
}
