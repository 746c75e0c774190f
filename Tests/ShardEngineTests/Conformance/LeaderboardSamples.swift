import Leaderboards
import ShardModel
import Testing

@testable import ShardEngine

/// An entry with metadata, in the part for its car.
struct RunSample: StateSample {
    var contract: Contract {
        Contract(
            scope: .leaderboard, endedBy: [], isRestored: true, erasure: .removes, selfErasure: .removes,
            purge: .removes, export: .shows { $0.rows.contains { $0.board.value == "red" } }, payer: .storedBytes)
    }

    func fill(_ project: TestProject) throws {
        try project.replaceBoard { ($0.dimensions, $0.runDimensions) = (["clan", "car"], ["car"]) }
        for user in TestProject.players {
            try project.submit(
                project.batch(user, 5) { ($0.attributes, $0.metadata) = ([("car", "red")], "[\"\($0.user)\"]") })
        }
    }

    func observe(_ user: [UInt8], in project: TestProject) throws -> String? {
        guard try project.shard(of: project.board).resident(project.board, at: project.now).form.hasLevels else {
            return nil
        }
        return try project.entry(of: user, in: project.board, BoardSelector(dimension: "car", value: "red")).map {
            "\($0.score[0]) \($0.metadata ?? [])"
        }
    }
}

/// A copy is only a cache, so its window shows the same entries with and without it.
struct SnapshotCopySample: StateSample {
    var contract: Contract {
        Contract(
            scope: .leaderboard, endedBy: [], isRestored: true, erasure: .removes, selfErasure: .removes,
            purge: .removes, export: .omits(because: "It copies entries"),
            payer: .nobody(because: "A window has at most one, in memory"))
    }

    func fill(_ project: TestProject) throws {
        let window = WindowDefinition(name: "past", schedule: .every(.daily), keepingSnapshots: 2)
        try project.replaceBoard { $0.windows.append(window) }
        for user in TestProject.players { try project.submit(project.batch(user, 5)) }
        let leaderboard = try project.shard(of: project.board).resident(project.board, at: project.now)
        let slot = try #require(leaderboard.seasons.first { $0.window == window.name })
        leaderboard.startCopy(for: slot).advance(from: leaderboard.allTime)
    }

    func observe(_ user: [UInt8], in project: TestProject) throws -> String? {
        guard try project.shard(of: project.board).resident(project.board, at: project.now).form.hasSnapshots else {
            return nil
        }
        return try project.entry(of: user, in: project.board, BoardSelector(window: "past")).map { "\($0.score[0])" }
    }
}

struct AttachmentSample: StateSample {
    var contract: Contract {
        Contract(
            scope: .leaderboard, endedBy: [], isRestored: true, erasure: .removes, selfErasure: .removes,
            purge: .removes, export: .shows { $0.rows.contains { $0.entry.attachmentByteCount != nil } },
            payer: .storedBytes)
    }

    func fill(_ project: TestProject) throws {
        for user in TestProject.players {
            var batch = project.batch(user, 5)
            let slice = batch.append(user)
            batch.submissions[0].attachment = slice
            let outcome = try project.change(project.board) {
                $0.submitter.submitWithAttachment(batch, project: project.name, upload: 1, into: &$1)
            }
            try project.addToHistory(batch, #require(outcome))
        }
    }

    func observe(_ user: [UInt8], in project: TestProject) throws -> String? {
        let shard = try project.shard(of: project.board)
        guard
            let found = try? shard.attachments.attachment(
                of: user, in: project.board, BoardSelector(), now: project.now)
        else { return nil }
        return try project.cluster[project.board].store.loader.completing(found).bytes.map(project.text)
    }
}

struct IdempotencyKeySample: StateSample {
    /// A shard archives keys once it has more than a few.
    let isArchived: Bool

    var contract: Contract {
        Contract(
            scope: .leaderboard, endedBy: [], isRestored: true, erasure: .keepsAnonymously,
            selfErasure: .keepsAnonymously, purge: .removes, export: .omits(because: "A receipt names no player"),
            payer: isArchived ? .requestBytes : .nobody(because: "A shard has only a few"))
    }

    func fill(_ project: TestProject) throws {
        if isArchived {
            try project.change(project.board) {
                $0.idempotencyKeys.changeArchive(.limit(byteCount: $0.settings.requestByteCountMax), into: &$1)
            }
        }
        for user in TestProject.players {
            try project.submit(project.batch(user, 5) { $0.requestKey = project.text([user[0]]) })
        }
    }

    func observe(_ user: [UInt8], in project: TestProject) throws -> String? {
        let key = [user[0]]
        let harness = try project.cluster[project.board].loading {
            $0.missing(for: project.board) + $0.idempotencyKeys.missing(forRequestKey: key, project: project.name)
        }
        return (try? harness.shard.idempotencyKeys.receipt(key, of: project.board, now: project.now)).map {
            "\($0.score[0])"
        }
    }
}

struct UploadSample: StateSample {
    var contract: Contract {
        Contract(
            scope: .project, endedBy: [], isRestored: false, erasure: .keepsAnonymously,
            selfErasure: .keepsAnonymously, purge: .removes, export: .omits(because: "It names no player"),
            payer: .nobody(because: "A project has a limited number"))
    }

    func fill(_ project: TestProject) throws {
        for user in TestProject.players {
            try project.submit(project.batch(user, 5) { $0.line = 3 }, upload: "\(user[0])")
        }
    }

    func observe(_ user: [UInt8], in project: TestProject) throws -> String? {
        let uploads = try project.shard(of: project.board).uploads
        var retry = uploads.begin(
            "\(user[0])", project.batch(user, 5), at: [0], project: project.name, now: project.now)[0]
        let skipped = (1...9).filter { !retry.take($0, in: uploads.table) }
        return skipped.isEmpty ? nil : "\(skipped)"
    }
}

/// A claimed prize of a closed season.
struct ClaimSample: StateSample {
    private var ended: BoardSelector { BoardSelector(window: "day", season: BoardSelector.previousSeason) }

    var contract: Contract {
        Contract(
            scope: .leaderboard, endedBy: [], isRestored: true, erasure: .removes, selfErasure: .removes,
            purge: .removes, export: .shows { $0.leaderboards.contains { !$0.claims.isEmpty } }, payer: .storedBytes)
    }

    func fill(_ project: TestProject) throws {
        try project.change(project.board) {
            try $0.setClock(of: project.board, to: nil, advancedBy: .seconds(86_400), into: &$1)
        }
        for user in TestProject.players {
            try project.change(project.board) {
                try $0.paying.claim(project.board, ended, for: user, requestKey: nil, into: &$1)
            }
        }
    }

    func observe(_ user: [UInt8], in project: TestProject) throws -> String? {
        guard try project.entry(of: user, in: project.board, ended) != nil else { return nil }
        return try project.shard(of: project.board).results.rewards(
            project.board, ended, of: user, at: 0..<9, now: project.now
        ).winners.first.map { "\($0.claim)" }
    }
}

struct ClanSample: StateSample {
    var contract: Contract {
        Contract(
            scope: .leaderboard, endedBy: [], isRestored: true, erasure: .removes, selfErasure: .removes,
            purge: .removes, export: .shows { $0.leaderboards.contains { $0.dimensions["clan"] != nil } },
            payer: .storedBytes)
    }

    /// Only a member without a score adds bytes, because the first values of a dimension aren't counted.
    func fill(_ project: TestProject) throws {
        for user in TestProject.players + [Array("cat".utf8)] {
            let membership = GroupMembership(user: user, dimension: nil, group: [user[0]])
            try project.change(project.board) { try $0.groups.setGroup(membership, project.board, into: &$1) }
        }
    }

    func observe(_ user: [UInt8], in project: TestProject) throws -> String? {
        try project.shard(of: project.board).groups.groups(project.board, BoardSelector(), at: 0..<9, now: project.now)
            .groups.first { $0.name == [user[0]] }.map { "\($0.score[0]) \($0.memberCount)" }
    }
}

/// Clans in the gaps of freed values, before a value that counts as stored bytes.
struct DimensionValueSample: StateSample {
    var contract: Contract { ClanSample().contract }

    func fill(_ project: TestProject) throws {
        try project.change(project.board) { shard, record in
            for number in 0..<70 {
                let membership = GroupMembership(
                    user: Array("dan".utf8), dimension: nil, group: Array("\(number)".utf8))
                try shard.groups.setGroup(membership, project.board, into: &record)
            }
        }
        try project.cluster[project.board].sweepValues()
        try ClanSample().fill(project)
    }

    func observe(_ user: [UInt8], in project: TestProject) throws -> String? {
        try ClanSample().observe(user, in: project)
    }
}

/// A seat with a used attempt.
struct TournamentSample: StateSample {
    var contract: Contract {
        Contract(
            scope: .leaderboard, endedBy: [], isRestored: true, erasure: .removes,
            selfErasure: .keeps(because: "The player would get new attempts"), purge: .removes,
            export: .shows { $0.leaderboards.contains { $0.seat != nil } }, payer: .storedBytes)
    }

    func fill(_ project: TestProject) throws {
        var tournament = Tournament(window: "day")
        tournament.attempts = 3
        try project.replaceBoard { $0.contest.tournament = tournament }
        for user in TestProject.players {
            try project.submit(project.batch(user, 5))
        }
    }

    func observe(_ user: [UInt8], in project: TestProject) throws -> String? {
        try project.shard(of: project.board).resident(project.board, at: project.now)[Note.seat(of: user)].map {
            "\($0.usedAttempts)"
        }
    }
}

/// A re-ranking in progress that leaves the players out.
struct DraftSample: StateSample {
    var contract: Contract {
        Contract(
            scope: .leaderboard, endedBy: [.reranking], isRestored: false, erasure: .removes, selfErasure: .removes,
            purge: .removes, export: .omits(because: "It has no effect until it's adopted"), payer: .storedBytes)
    }

    func fill(_ project: TestProject) throws {
        var plan = DraftPlan(rules: TestProject.definition)
        plan.users = TestProject.players
        try project.change(project.board) { try $0.reranking.startDraft("sample", of: project.board, plan, into: &$1) }
    }

    func observe(_ user: [UInt8], in project: TestProject) throws -> String? {
        try project.shard(of: project.board).resident(project.board, at: project.now)[Note.leftOut(user)].map {
            "\($0.time.milliseconds)"
        }
    }
}

/// An atomic submission that waits for its decision.
struct TransactionSample: StateSample {
    var contract: Contract {
        Contract(
            scope: .leaderboard, endedBy: [.deletion], isRestored: false, erasure: .removes, selfErasure: .removes,
            purge: .removes, export: .omits(because: "It lasts for seconds"), payer: .storedBytes)
    }

    func fill(_ project: TestProject) throws {
        for user in TestProject.players {
            let transaction = Transaction(startedAt: project.now, number: UInt64(user[0]))
            try project.change(project.board) {
                try $0.jointSubmitter.prepare(
                    transaction, project.batch(user, 5), in: project.board, decider: "b", into: &$1)
            }
        }
    }

    func observe(_ user: [UInt8], in project: TestProject) throws -> String? {
        let leaderboard = try project.shard(of: project.board).resident(project.board, at: project.now)
        return leaderboard.promises.first { $0.batch.users == [user] }.map {
            "\($0.partners) \(leaderboard.isHeld(user))"
        }
    }
}

/// The second page of an export in progress, which has the player.
struct RankingExportSample: StateSample {
    private func page(_ offset: Int, for user: [UInt8], in project: TestProject) throws -> ExportPage? {
        let request = ExportRequest(name: "\(user[0])", isReversed: user == TestProject.ann, offset: offset, limit: 1)
        return try project.shard(of: project.board).exports.page(
            project.board, BoardSelector(), of: request, now: project.now)
    }

    var contract: Contract {
        Contract(
            scope: .leaderboard, endedBy: [.replay, .recovery, .eviction, .split, .move, .reranking], isRestored: false,
            erasure: .removes, selfErasure: .removes, purge: .removes, export: .omits(because: "It copies entries"),
            payer: .nobody(because: "A project has at most eight, in memory"))
    }

    func fill(_ project: TestProject) throws {
        for user in TestProject.players {
            _ = try page(0, for: user, in: project)
        }
    }

    func observe(_ user: [UInt8], in project: TestProject) throws -> String? {
        try page(1, for: user, in: project)?.page.entries.first.map { project.text($0.user) }
    }
}
