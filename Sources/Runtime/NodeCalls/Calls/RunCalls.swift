import AsyncIO
package import Leaderboards
package import ShardEngine
package import ShardModel

package struct RunsQuestion: LeaderboardQuestion, FieldCoded {
    package static let operation: PeerOperation = "runs"

    package let key: LeaderboardKey
    private let filter: RunFilter

    package init(_ key: LeaderboardKey, _ filter: RunFilter) { (self.key, self.filter) = (key, filter) }

    package var cost: Int { 1 + min(filter.limit, RunFilter.limitMax) }

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> RunPage {
        try shard.runs.page(filter, in: key, now: now)
    }

    package static let layout = Layout(Self.init, .value(\.key), .value(\.filter))
}

package struct RunQuestion: LeaderboardQuestion, FieldCoded {
    package static let operation: PeerOperation = "run-state"

    package let key: LeaderboardKey
    private let id: RunID

    package init(_ key: LeaderboardKey, _ id: RunID) { (self.key, self.id) = (key, id) }

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> Run {
        try shard.runs.run(id, in: key, now: now)
    }

    package static let layout = Layout(Self.init, .value(\.key), .value(\.id))
}

package struct RunAttachmentQuestion: LeaderboardQuestion, FieldCoded {
    package static let operation: PeerOperation = "run-attachment"

    package let key: LeaderboardKey
    private let id: RunID

    package init(_ key: LeaderboardKey, _ id: RunID) { (self.key, self.id) = (key, id) }

    package var cost: Int { 32 }

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> EntryAttachment {
        try shard.runs.attachment(of: id, in: key, now: now)
    }

    package static let layout = Layout(Self.init, .value(\.key), .value(\.id))
}

/// Reads the attachment of a run in `PlayerData`. Like `AttachmentExportRequest`, it logs nothing.
package struct RunExportRequest: LeaderboardChange, FieldCoded {
    package static let operation: PeerOperation = "export-run"

    package let key: LeaderboardKey
    private let id: RunID
    private let holder: LeaderboardKey

    package init(_ key: LeaderboardKey, _ id: RunID, holder: LeaderboardKey) {
        (self.key, self.id, self.holder) = (key, id, holder)
    }

    package func missing(in shard: Shard, at now: Timestamp) -> [MissingPiece] {
        shard.missing(toExport: PlayerData.Source(holder))
    }

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> EntryAttachment {
        do { return try shard.runs.attachment(of: id, in: holder, now: record.time) } catch {
            guard error == .unknownLeaderboard || error == .objection(.unknownRun) else { throw error }
            return EntryAttachment()
        }
    }

    package static let layout = Layout(Self.init, .value(\.key), .value(\.id), .value(\.holder))
}

package struct VerdictRequest: LeaderboardChange, FieldCoded {
    package static let operation: PeerOperation = "decide-run"

    /// Who has given the verdict. Raw values are sent, and the last needs log revision 4.
    package enum Judge: UInt8, Sendable {
        case key
        /// Its late response must not decide a run that has gone to a moderator.
        case verifier
        case moderator
    }

    package struct Answer: FieldCoded {
        /// Nil if the request must be repeated with the attachment.
        let run: Run?
        /// False for a repeated verdict.
        let isChange: Bool

        package static let layout = Layout(Self.init, .optional(\.run), .flag(\.isChange))
    }

    package let key: LeaderboardKey
    private let id: RunID
    private let verdict: Verdict
    private let user: [UInt8]
    private let judge: Judge
    private var attachment: [UInt8]?

    package init(_ key: LeaderboardKey, _ id: RunID, _ verdict: Verdict, user: [UInt8], by judge: Judge) {
        (self.key, self.id, self.verdict, self.user, self.judge) = (key, id, verdict, user, judge)
    }

    package var writtenPlayers: [[UInt8]] { [user] }

    package func check() throws(Refusal) {
        guard verdict.reason?.utf8.count ?? 0 > Verdict.reasonByteCountMax else { return }
        throw .limitReached(what: "bytes in a reason", limit: Verdict.reasonByteCountMax)
    }

    package func missing(in shard: Shard, at now: Timestamp) -> [MissingPiece] {
        shard.verifying.missing(toDecide: id, in: key)
    }

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> Answer {
        let before = try shard.runs.run(id, in: key, now: record.time)
        if judge == .verifier, before.state != .pending { throw .objection(.runDecided) }
        let after = try shard.verifying.decide(
            id, verdict, attachment: attachment, isByModerator: judge == .moderator, in: key, into: &record)
        return Answer(run: after, isChange: after?.state != before.state || after?.reason != before.reason)
    }

    /// An accepted score is logged with its attachment, which the shard can't read from disk within a step.
    package func decide(on service: any LeaderboardService) async throws(ServiceError) -> (run: Run, isChange: Bool) {
        var answer = try await service.apply(self).value
        if answer.run == nil {
            var request = self
            request.attachment = try await service.answer(RunAttachmentQuestion(key, id)).value.bytes ?? []
            answer = try await service.apply(request).value
        }
        guard let run = answer.run else { throw .unavailable("the run's attachment can't be read now", retryAfter: 1) }
        return (run, answer.isChange)
    }

    package static let layout = Layout(
        Self.init, .value(\.key), .value(\.id), .value(\.verdict), .bytes(\.user), .enumCase(\.judge)
    ).then(.optionalBytes(\.attachment))
}

/// One step of reopening runs.
package struct ReopeningRequest: LeaderboardChange, FieldCoded {
    package static let operation: PeerOperation = "reopen-runs"

    package let key: LeaderboardKey
    private let selection: RunSelection

    package init(_ key: LeaderboardKey, _ selection: RunSelection) { (self.key, self.selection) = (key, selection) }

    package func missing(in shard: Shard, at now: Timestamp) -> [MissingPiece] {
        shard.missing(for: key, withLevels: false)
    }

    package func apply(to shard: Shard, into record: inout RecordBuilder) throws(Refusal) -> Reopening {
        try shard.verifying.reopen(selection, in: key, into: &record)
    }

    package static let layout = Layout(Self.init, .value(\.key), .value(\.selection))
}

package struct RunHealthQuestion: LeaderboardQuestion, FieldCoded {
    package static let operation: PeerOperation = "run-health"

    package let key: LeaderboardKey

    package init(_ key: LeaderboardKey) { self.key = key }

    package var cost: Int { 500 }

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> RunHealth {
        try shard.runs.health(of: key, now: now)
    }

    package static let layout = Layout(Self.init, .value(\.key))
}

/// Counts a project's waiting runs in the shard that `key` leads to.
package struct RunBacklogsQuestion: LeaderboardQuestion, FieldCoded {
    package static let operation: PeerOperation = "run-backlogs"

    package let key: LeaderboardKey

    package func answer(from shard: Shard, at now: Timestamp) throws(Refusal) -> [RunBacklog] {
        shard.runs.backlogs(project: key.project)
    }

    package static let layout = Layout(Self.init(key:), .value(\.key))
}

extension LeaderboardService {
    /// The leaderboards with waiting runs, in the order of their IDs.
    package func runBacklogs(of project: String) async throws(ServiceError) -> [RunBacklog] {
        let results = try await keysOfShards(of: project).concurrentResults { key throws(ServiceError) in
            try await self.answer(RunBacklogsQuestion(key: key)).value
        }
        // During a split, several keys reach the same shard.
        var (found, seen) = ([RunBacklog](), Set<LeaderboardKey>())
        for result in results { found += try result.get().filter { seen.insert($0.leaderboard).inserted } }
        return found.sorted { $0.leaderboard.id < $1.leaderboard.id }
    }
}
