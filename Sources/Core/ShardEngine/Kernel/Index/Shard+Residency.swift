package import Leaderboards
package import ShardModel

/// Something that must be loaded from disk for a command or query.
package enum MissingPiece: Hashable, Sendable {
    /// A leaderboard: its definition, members, all-time board and open seasons.
    case leaderboard(StoredLeaderboard)
    /// The board of a sealed season of a leaderboard in memory.
    case season(leaderboard: UInt32, window: String, season: String)
    /// A large snapshot that is due. It isn't loaded, but copied by `continueCopy(of:)`.
    case snapshot(leaderboard: UInt32, window: String, season: String)
    /// Standings that need more steps. Others get a turn, and `OverallStandings.resume` allows the next step.
    case standings(leaderboard: UInt32)
    /// A transaction has yet to decide about a user's entries. There is nothing to load, only to wait for.
    case hold(leaderboard: UInt32, user: [UInt8])
    /// Pieces that belong to no leaderboard.
    indirect case lookup(AnyPieceLookup)
}

extension Shard {
    func missingWhole(_ key: LeaderboardKey) -> MissingPiece? { numbers[key].flatMap(missing(numbered:)) }

    func missing(numbered number: UInt32) -> MissingPiece? {
        if case .stored(let stored)? = leaderboards[number] { .leaderboard(stored) } else { nil }
    }

    /// The pieces to load for a command.
    ///
    /// - Parameter withLevels: whether the command may remove something, and so needs the leaderboard's levels: there may
    ///   be thousands
    package func missing(for key: LeaderboardKey, withLevels: Bool = true) -> [MissingPiece] {
        if let whole = missingWhole(key) { return [whole] }
        if case let store = missingStore(of: key.project), !store.isEmpty { return store }
        guard hasStored, let number = numbers[key], case .resident(let leaderboard)? = leaderboards[number] else {
            return []
        }
        return withLevels ? missingLevels(of: leaderboard) : Components.missing(toWrite: leaderboard, in: self)
    }

    /// The pieces to load for a query.
    package func missing(for key: LeaderboardKey, _ selector: BoardSelector, now: Timestamp) -> [MissingPiece] {
        if !hasStored, selector.window == nil, !selector.isStandings { return [] }
        guard let whole = inMemory(key) else { return missingWhole(key).map { [$0] } ?? [] }
        if selector.isStandings, let piece = Components.missing(toDerive: selector, of: whole, in: self, now: now) {
            return [piece]
        }
        let now = whole.time(at: now)
        guard let level = levelNumber(of: selector, in: whole) else { return whole.missingSeason(selector, now: now) }
        switch leaderboards[level] {
        case .resident(let resident): return resident.missingSeason(whole.naming(selector, now: now), now: now)
        case .stored(let stored): return [.leaderboard(stored)]
        case nil: return []
        }
    }

    /// All leaderboards on disk, for a full check.
    package var missingAltogether: [MissingPiece] {
        sortedNumbers.compactMap(missing(numbered:))
    }

    /// Whether any leaderboard is only on disk.
    package var hasStored: Bool { bookkeeping.storedCount > 0 }

    /// As `missing(for:withLevels:)`, for the UTF-8 of a key's id.
    package func missing(for id: UnsafeRawBufferPointer, of project: String, withLevels: Bool) -> [MissingPiece] {
        guard numbers.number(of: id, project: project) != nil else { return missingStore(of: project) }
        return missing(
            for: LeaderboardKey(project: project, id: String(decoding: id, as: UTF8.self)), withLevels: withLevels)
    }

    /// The pieces to load before creating a leaderboard: an expired set with the same key, which is deleted first, and
    /// the value store that may have the key.
    package func missingForCreating(_ key: LeaderboardKey, at now: Timestamp) -> [MissingPiece] {
        isExpired(key, at: max(now, time)) ? missing(for: key) : missingStore(of: key.project)
    }

    package func missingStore(of project: String) -> [MissingPiece] {
        guard hasStored else { return [] }
        return missingWhole(LeaderboardKey(project: project, id: "").valueStore).map { [$0] } ?? []
    }
}

extension Leaderboard {
    fileprivate func missingSeason(_ selector: BoardSelector, now: Timestamp) -> [MissingPiece] {
        guard let index = try? index(of: selector, now: now), seasons[index].board == nil else { return [] }
        return [.season(leaderboard: number, window: seasons[index].window, season: seasons[index].season.id)]
    }

    func missingBoards(of slots: some Sequence<SeasonSlot>) -> [MissingPiece] {
        slots.filter { $0.board == nil }.map { .season(leaderboard: number, window: $0.window, season: $0.season.id) }
    }
}
