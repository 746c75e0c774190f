internal import ClusterTopology
internal import Leaderboards
internal import Logging
import NodeCalls
internal import ShardEngine

/// Scans this node's checkpoints for metadata of removed players in sealed seasons, and has it scrubbed.
///
/// It stores nothing: after a start it scans every leaderboard once, and then those that a checkpoint has changed.
struct SeasonScrubber {
    fileprivate struct Progress {
        /// The last checkpoint without findings.
        var generation: UInt64?
        /// Manifests below this serial have none either.
        var serial: UInt64 = 0
    }

    let environment: ShardEnvironment

    /// A pause is this many times as long as the scan before it, up to `pauseMax`.
    private static let pauseFactor = 20
    private static let pauseMax = Duration.seconds(3600)

    /// Runs until cancelled.
    func run(every interval: Duration) async throws {
        var (progress, pause) = ([ShardID: Progress](), interval)
        while true {
            try await environment.clock.sleep(for: pause)
            let start = environment.clock.uptime()
            let changed = await environment.table.all.matching { [progress] in
                $0.checkpoint.generations.last != progress[$0.id]?.generation
            }
            for shard in changed {
                progress[shard.id] = await shard.scrubSeasons(after: progress[shard.id] ?? Progress())
            }
            pause = max(interval, min((environment.clock.uptime() - start) * Self.pauseFactor, Self.pauseMax))
        }
    }
}

extension ShardActor {
    private var mayScrub: Bool { role != .vacant && state.isSteady && !state.isLent && !Task.isCancelled }

    fileprivate func scrubSeasons(after last: SeasonScrubber.Progress) async -> SeasonScrubber.Progress {
        guard mayScrub, checkpoint.generations.last != last.generation else { return last }
        var progress = SeasonScrubber.Progress(generation: checkpoint.generations.last, serial: last.serial)
        var entryCount = 0
        let loader = environment.loader(of: id)
        for serial in shard.manifestsToScrub(from: last.serial) where entryCount < UnscrubbedSeason.batchEntryCount {
            if Task.isCancelled { return last }
            do {
                let seasons = try await onThread { () throws(LoadError) in
                    try loader.unscrubbedSeasons(inManifest: serial)
                }
                for season in seasons where entryCount < UnscrubbedSeason.batchEntryCount {
                    try await scrub(season)
                    entryCount += season.entryCount
                }
            } catch PieceTrouble.stopping, PieceTrouble.damaged(.missing) {
                // A manifest that was replaced meanwhile has a successor, which the next scan reads.
            } catch {
                environment.logger.warning("a leaderboard of shard \(id) can't be checked for erased players: \(error)")
            }
            if entryCount == 0 { progress.serial = serial + 1 }
        }
        guard entryCount > 0 else { return progress }
        // Makes a checkpoint due. The findings are scanned again until it has replaced them.
        checkpoint.lastTime = environment.clock.now().advanced(by: .zero - environment.configuration.checkpointAge)
        progress.generation = nil
        return progress
    }

    func scrub(_ season: UnscrubbedSeason) async throws {
        while mayScrub {
            guard let piece = shard.missing(toScrub: season) else { return shard.scrub(season) }
            if role == .owner {
                try await load([piece])
            } else if state.tenure == .following {
                // A follower applies records on another thread.
                await borrow()
                defer { endLending() }
                if role == .follower { try await loadNow(piece) }
            } else {
                return
            }
        }
    }
}
