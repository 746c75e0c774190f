internal import Leaderboards
import RankTrees
import ShardModel

/// A sealed season whose stored chunks still have metadata of withdrawn members.
///
/// *Scrubbing* loads the season and has the next checkpoint store it without that metadata. No response, size or state
/// hash changes, so it needs no record, and every store does it in its own time.
package struct UnscrubbedSeason: Hashable, Sendable {
    /// A checkpoint is due after scrubbing this many entries, because they can't be evicted until then.
    package static let batchEntryCount = 1_000_000

    let leaderboard: UInt32
    let window: String
    let season: String
    package let entryCount: Int
}

extension LeaderboardLoader {
    /// Reads a leaderboard's manifest and, if it has withdrawn members, its sealed seasons one chunk at a time. Blocks.
    package func unscrubbedSeasons(inManifest serial: UInt64) throws(LoadError) -> [UnscrubbedSeason] {
        let manifest = try decode(.leaderboardManifest, serial, LeaderboardManifest.init(_:))
        if manifest.withdrawn.isEmpty { return [] }
        let rules = LeaderboardForm(manifest.definition, limits: .full).rules
        var found: [UnscrubbedSeason] = []
        for stored in manifest.sealedSeasons {
            for serial in stored.board.chunks {
                var members: [UInt32] = []
                try decode(.entryChunk, serial) { bytes throws(ByteReader.Problem) in
                    let chunk = try EntryChunk.View(bytes, rules: rules)
                    try chunk.forEachMetadata { index, _ in members.append(chunk.member(index)) }
                }
                guard members.contains(where: { manifest.withdrawn[$0] != nil }) else { continue }
                found.append(
                    UnscrubbedSeason(
                        leaderboard: manifest.number, window: stored.window, season: stored.season.id,
                        entryCount: stored.board.entryCount))
                break
            }
        }
        return found
    }
}

extension Shard {
    /// The serials of the current manifests that may have withdrawn members, ascending.
    package func manifestsToScrub(from first: UInt64 = 0) -> [UInt64] {
        let serials = leaderboards.values.compactMap { residency -> UInt64? in
            switch residency {
            case .stored(let stored): stored.deadline == nil ? stored.manifest : nil
            case .resident(let leaderboard):
                leaderboard.isResting || leaderboard.members.withdrawn.isEmpty ? nil : leaderboard.stored?.manifest
            }
        }
        return serials.filter { $0 >= first }.sorted()
    }

    /// The next piece to load for `scrub`.
    package func missing(toScrub season: UnscrubbedSeason) -> MissingPiece? {
        if case .stored(let stored)? = leaderboards[season.leaderboard] { return .leaderboard(stored) }
        let piece = MissingPiece.season(leaderboard: season.leaderboard, window: season.window, season: season.season)
        return isMissing(piece) ? piece : nil
    }

    /// Does nothing during a checkpoint, or if the season isn't in memory. The next scan then finds it again.
    package func scrub(_ season: UnscrubbedSeason) {
        guard checkpoints.snapshot == nil, case .resident(let leaderboard)? = leaderboards[season.leaderboard],
            let index = leaderboard.index(ofSeason: season.season, window: season.window),
            leaderboard.seasons[index].board != nil
        else { return }
        // `leaveOut` has already removed the metadata from the board in memory.
        leaderboard.seasonSlots[index].markRewritten()
        leaderboard.isClean = false
        isDirty = true
    }
}
