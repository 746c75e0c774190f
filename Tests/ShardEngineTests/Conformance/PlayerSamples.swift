import Leaderboards
import NameRules
import ShardModel
import Testing

@testable import ShardEngine

struct ReviewSample: StateSample {
    var contract: Contract {
        Contract(
            scope: .leaderboard, endedBy: [], isRestored: true, erasure: .removes,
            selfErasure: .leavesID(because: "The hiding becomes a ban"), purge: .removes,
            export: .shows { !$0.reviews.isEmpty }, payer: .storedBytes)
    }

    func fill(_ project: TestProject) throws {
        try project.change(project.board) {
            try $0.setReviewRules([ReviewRule(.beyond, 3, .hide)], of: project.board, into: &$1)
        }
        for user in TestProject.players {
            try project.submit(project.batch(user, 5))
        }
    }

    func observe(_ user: [UInt8], in project: TestProject) throws -> String? {
        let isListed = project.cluster[project.board].shard.reviewSummaries(of: project.name).contains {
            $0.key == project.board
        }
        return try project.reviews(of: user, in: project.board).first.map { "\($0.id) \($0.hides) \(isListed)" }
    }
}

struct StrikeSample: StateSample {
    var contract: Contract {
        Contract(
            scope: .leaderboard, endedBy: [], isRestored: true, erasure: .removes,
            selfErasure: .leavesID(because: "The player could send the score again"), purge: .removes,
            export: .shows { $0.leaderboards.contains { !$0.strikes.isEmpty } }, payer: .storedBytes)
    }

    func fill(_ project: TestProject) throws {
        for user in TestProject.players {
            try project.submit(project.batch(user, 5))
            let scores = project.history.filter { $0.user == user }.map {
                RecordedScore(id: $0.id, receivedAt: $0.arrivedAt, at: $0.arrivedAt, score: $0.score)
            }
            func watch() throws -> LogMark? {
                try project.change(project.board) {
                    try $0.strikes.watchScores(of: user, on: project.board, token: 1, into: &$1)
                }
            }
            _ = try watch()
            try project.shard(of: project.board).strikes.noteSealedRecord(7)
            let command = StrikeCommand(
                striking: true, scores[1], of: user, scores: scores, before: try #require(try watch()))
            try project.change(project.board) { try $0.striking.strike(command, on: project.board, into: &$1) }
        }
    }

    func observe(_ user: [UInt8], in project: TestProject) throws -> String? {
        let strikes = try project.shard(of: project.board).strikes.strikes(
            on: project.board, id: nil, user: user, after: nil, limit: 9, now: project.now)
        return strikes.isEmpty
            ? nil : "\(strikes.count) \(try project.entry(of: user, in: project.board)?.score[0] ?? 0)"
    }
}

struct LeaderboardBanSample: StateSample {
    var contract: Contract {
        Contract(
            scope: .leaderboard, endedBy: [], isRestored: true, erasure: .removes,
            selfErasure: .keeps(because: "Players can't lift their own bans"), purge: .removes,
            export: .shows { $0.leaderboards.contains(where: \.isHidden) },
            payer: .nobody(because: "A leaderboard has a limited number"))
    }

    func fill(_ project: TestProject) throws {
        for user in TestProject.players {
            try project.change(project.board) { try $0.setHidden(true, project.board, user: user, into: &$1) }
        }
    }

    func observe(_ user: [UInt8], in project: TestProject) throws -> String? {
        try project.shard(of: project.board).hidden(among: [user], in: project.board, now: project.now).first.map(
            project.text)
    }
}

struct ProjectBanSample: StateSample {
    var contract: Contract {
        Contract(
            scope: .project, endedBy: [], isRestored: false, erasure: .removes,
            selfErasure: .keeps(because: "Players can't lift their own bans"), purge: .removes,
            export: .shows { $0.isBanned }, payer: .nobody(because: "A project has a limited number"))
    }

    func fill(_ project: TestProject) throws {
        for user in TestProject.players {
            try project.change(project.board) {
                try $0.setBanned(true, project: project.name, user: user, isTold: true, into: &$1)
            }
        }
    }

    func observe(_ user: [UInt8], in project: TestProject) throws -> String? {
        guard
            try project.shard(of: project.board).bans.bannedUsers(of: project.name, after: nil, limit: 9).contains(user)
        else { return nil }
        return try project.hasBoard && project.entry(of: user, in: project.board) != nil ? "still ranked" : "banned"
    }
}

struct ProfileSample: StateSample {
    var contract: Contract {
        Contract(
            scope: .project, endedBy: [], isRestored: false, erasure: .removes, selfErasure: .removes, purge: .removes,
            export: .shows { $0.profile.name != nil }, payer: .storedBytes)
    }

    func fill(_ project: TestProject) throws {
        for user in TestProject.players {
            let name = try Nickname("Name \(user[0])")
            try project.change(project.directory) {
                try $0.profiles.setNames([(user, name)], in: project.name, from: .profile, areUnique: true, into: &$1)
            }
        }
    }

    func observe(_ user: [UInt8], in project: TestProject) throws -> String? {
        try project.shard(of: project.directory).profiles.profileName(of: user, in: project.name)
    }
}

struct ProfileDetailsSample: StateSample {
    var contract: Contract { ProfileSample().contract }

    func fill(_ project: TestProject) throws {
        try ProfileSample().fill(project)
        let fields = ProfileFields(country: "NO", avatar: "fox", tag: "OWL", isAnonymous: true)
        for user in TestProject.players {
            try project.change(project.directory) {
                try $0.profiles.setProfiles(
                    [(user, .none, fields)], in: project.name, from: .profile, areUnique: true, into: &$1)
            }
        }
    }

    func observe(_ user: [UInt8], in project: TestProject) throws -> String? {
        try project.shard(of: project.directory).profiles.details(of: user, in: project.name).map { "\($0)" }
    }
}

/// A linked login, the cause of a ban and a transfer code.
struct AccountSample: StateSample {
    var contract: Contract {
        Contract(
            scope: .project, endedBy: [], isRestored: false, erasure: .removes,
            selfErasure: .leavesID(because: "The login still leads to the player's bans"), purge: .removes,
            export: .shows { !$0.account.links.isEmpty }, payer: .storedBytes)
    }

    func fill(_ project: TestProject) throws {
        for user in TestProject.players {
            try project.change(project.directory) { shard, record in
                try shard.accounts.link(login: [user[0]], to: user, in: project.name, into: &record)
                _ = try shard.accounts.changeBanCauses(
                    .add, [user[0]], scope: [], presumed: [], in: project.name, into: &record)
                try shard.accounts.offerTransfer(of: user, code: [user[0]], in: project.name, into: &record)
            }
        }
    }

    func observe(_ user: [UInt8], in project: TestProject) throws -> String? {
        try project.shard(of: project.directory).accounts.accountState(of: user, in: project.name).links.first
    }
}

/// Entries of another leaderboard, which is deleted.
struct TrashSample: StateSample {
    var contract: Contract {
        Contract(
            scope: .project, endedBy: [], isRestored: false, erasure: .removes, selfErasure: .removes, purge: .removes,
            export: .shows { $0.rows.contains { $0.entry.score == Score([.integer(71)]) } },
            payer: .nobody(because: "The trash has limits of its own"))
    }

    func fill(_ project: TestProject) throws {
        let key = project.key("b")
        try project.change(key) { try $0.create(key, TestProject.definition, seed: 7, into: &$1) }
        for user in TestProject.players {
            _ = try project.cluster[key].submit(
                project.batch(user, 70) { $0.leaderboard = key.id }, project: project.name)
        }
        try project.delete(key)
    }

    func observe(_ user: [UInt8], in project: TestProject) throws -> String? {
        let harness = project.cluster[project.key("b")]
        guard
            let deleted = harness.shard.trash.deletedLeaderboards(of: project.name, at: project.now).first(where: {
                $0.key.id == "b"
            })
        else { return nil }
        let source = PlayerData.Source(deleted.trashKey)
        return try harness.loading { $0.missing(toExport: source) }.shard.data(of: user, in: source, at: project.now)
            .rows.first.map { "\($0.entry.score[0])" }
    }
}

/// The bans of a leaderboard that was deleted for good.
struct TombstoneSample: StateSample {
    var contract: Contract {
        Contract(
            scope: .project, endedBy: [], isRestored: false, erasure: .keepsAnonymously, selfErasure: .keepsAnonymously,
            purge: .removes, export: .omits(because: "It has only hashes"),
            payer: .nobody(because: "A project has a limited number"))
    }

    func fill(_ project: TestProject) throws {
        let key = project.key("b")
        try project.change(key) { try $0.create(key, TestProject.definition, seed: 7, into: &$1) }
        for user in TestProject.players {
            try project.change(key) { try $0.setHidden(true, key, user: user, into: &$1) }
        }
        try project.delete(key)
        try project.change(key) { try $0.trash.purgeFromTrash(key, into: &$1) }
    }

    func observe(_ user: [UInt8], in project: TestProject) throws -> String? {
        let key = project.key("b")
        let shard = try project.cluster[key].loading {
            $0.tombstones.missingForCommitments(of: key, from: Examples.start)
        }.shard
        return shard.tombstones.commitments(of: key, from: Examples.start)?.first?.banned.contains(IDHash(of: user))
            == true ? "banned" : nil
    }
}

/// Erasures that are listed for partial restores.
struct ErasureLogSample: StateSample {
    var contract: Contract {
        Contract(
            scope: .project, endedBy: [], isRestored: false, erasure: .keepsAnonymously, selfErasure: .keepsAnonymously,
            purge: .removes, export: .omits(because: "It has only hashes"),
            payer: .nobody(because: "A project has a limited number"))
    }

    func fill(_ project: TestProject) throws {
        for user in TestProject.players {
            _ = try project.send(.listErasure(user: [user[0]]), to: ErasureList.key(of: project.name))
        }
    }

    func observe(_ user: [UInt8], in project: TestProject) throws -> String? {
        try project.listedErasures().entries.first { $0.player == IDHash(of: [user[0]]) }.map {
            "\($0.at.milliseconds)"
        }
    }
}
