import Leaderboards
import ShardModel
import Testing

@testable import ShardEngine

extension VerifiedRuns: SampledComponent {
    static var samples: [any StateSample] { [WaitingRunSample()] }
}

/// A pending run with its attachment, of a player who has no entry.
struct WaitingRunSample: StateSample {
    var contract: Contract {
        Contract(
            scope: .leaderboard, endedBy: [], isRestored: true, erasure: .removes, selfErasure: .removes,
            purge: .removes, export: .shows { $0.leaderboards.contains { !$0.runs.isEmpty } }, payer: .storedBytes)
    }

    func fill(_ project: TestProject) throws {
        try project.requireVerdicts()
        for user in TestProject.players { try project.finishRun(user, 5, attachment: user + Array(0..<255)) }
    }

    func observe(_ user: [UInt8], in project: TestProject) throws -> String? {
        let (runs, key) = (try project.shard(of: project.board).runs, project.board)
        guard let run = try runs.page(RunFilter(user: user), in: key, now: project.now).runs.first else { return nil }
        let found = try runs.attachment(of: run.id, in: key, now: project.now)
        let bytes = try project.cluster[key].store.loader.completing(found).bytes
        return "\(run.id) \(run.state) \(bytes ?? []) \(runs.backlogs(project: project.name).count)"
    }
}

extension TestProject {
    func requireVerdicts(_ edit: (inout LeaderboardDefinition) -> Void = { _ in }) throws {
        try replaceBoard {
            $0.contest.runs = RunRule()
            $0.contest.runs?.verification = .init()
            edit(&$0)
        }
    }

    /// Submits a score from a player's device.
    @discardableResult
    func finishRun(
        _ user: [UInt8], _ score: Int64, attachment: [UInt8] = [], _ edit: (inout Entrant) -> Void = { _ in }
    )
        throws -> SubmissionOutcome
    {
        var batch = batch(user, score, edit)
        batch.offlineSecondsMax = 3600
        defer { cluster[board].commit() }
        if attachment.isEmpty { return try cluster[board].submit(batch, project: name)[0] }
        let slice = batch.append(attachment)
        batch.submissions[0].attachment = slice
        for _ in 0..<16 {
            let outcome = try change(board) {
                $0.submitter.submitWithAttachment(batch, project: name, upload: 1, into: &$1)
            }
            if let outcome { return outcome }
        }
        throw ShardHarness.Lost()
    }
}
