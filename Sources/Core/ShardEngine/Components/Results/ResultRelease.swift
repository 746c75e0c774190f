import Leaderboards
import ShardModel

/// Settles or announces the withheld results whose holds have ended, one in each step.
struct ResultRelease: TimedWork {
    /// Not stored: it starts again after each load.
    struct Progress {
        fileprivate var pass = RestingPass()
        fileprivate var next = Note.withheldResults
        fileprivate var lastStep: Timestamp?
    }

    let shard: Shard

    static func due(in whole: Leaderboard) -> Due? {
        guard whole.hasWithheldResults else { return nil }
        let (progress, next) = (whole.members.states.release, whole.nextRelease)
        // Each load starts another pass, so they are spaced. A project's ban can end a hold without loading anything.
        let load = progress.lastStep?.advanced(by: .seconds(next == nil ? 600 : 10)) ?? whole.createdAt
        var due = Due(at: next) ?? Due(onlyOnDiskAt: load)
        due.timeOnDisk = load
        return due
    }

    func missing(for whole: Leaderboard, at now: Timestamp, pinning pinned: inout [Members]) -> [MissingPiece] {
        guard whole.nextRelease ?? .never <= now, let withheld = whole.nextWithheld,
            let index = whole.index(ofSeason: withheld.season.id, window: withheld.season.window)
        else { return [] }
        if withheld.scope == .leaderboard { return whole.missingBoards(of: [whole.seasons[index]]) }
        let selector = whole.seasons[index].selector(withheld.scope)
        // Folding a level would drop the season that is loaded for this.
        if let number = shard.levelNumber(of: selector, in: whole), let level = try? shard.loaded(number) {
            pinned.append(level.members)
        }
        return shard.missing(for: whole.key, selector, now: now)
    }

    func step(in whole: Leaderboard, into record: inout RecordBuilder) -> Int {
        var pinned: [Members] = []
        guard whole.nextRelease ?? .never <= record.time, record.hasRoomForDueWork,
            missing(for: whole, at: record.time, pinning: &pinned).isEmpty
        else { return 0 }
        let members = whole.members
        _ = members.states.release.pass.beginStep()
        members.states.release.lastStep = record.time
        if let withheld = whole.nextWithheld {
            shard.results.release(withheld, in: whole, into: &record)
            members.states.release.next = withheld.key + [0]
            record.work += 16
        }
        if whole.nextWithheld == nil {
            members.states.release.next = Note.withheldResults
            members.states.release.pass.finish(at: record.time, restingPerStep: .milliseconds(100))
        }
        whole.enlist()
        return 1
    }
}

extension Leaderboard {
    fileprivate var hasWithheldResults: Bool {
        hasNotes && kind == .leaderboard && members.notes.contains(prefix: Note.withheldResults)
    }

    /// The real time of the next step of `ResultRelease`.
    var nextRelease: Timestamp? {
        guard hasWithheldResults, members.states.release.pass.due != .never else { return nil }
        return max(members.states.release.pass.due, createdAt)
    }

    func recheckResults() {
        guard hasNotes, !members.states.release.pass.isWanted else { return }
        members.states.release.pass.isWanted = true
        enlist()
    }

    fileprivate var nextWithheld: WithheldResult? {
        guard let key = members.notes.firstKey(from: members.states.release.next),
            key.starts(with: Note.withheldResults)
        else { return nil }
        return members.notes.decoded(key)
    }
}

extension Members {
    func restartRelease() { states.release = ResultRelease.Progress() }
}
