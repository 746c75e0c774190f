import Leaderboards
import ShardModel

@testable import ShardEngine

struct SortedSetSample: StateSample {
    let id: String

    var contract: Contract {
        Contract(
            scope: .project, endedBy: [], isRestored: true, erasure: .removes, selfErasure: .removes, purge: .removes,
            export: .shows { $0.rows.contains { $0.entry.score == Score([.decimal(0.5)]) } }, payer: .storedBytes)
    }

    func fill(_ project: TestProject) throws {
        for user in TestProject.players {
            _ = try project.cluster[project.key(id)].zadd(project.key(id), project.text(user), 0.5)
        }
    }

    func observe(_ user: [UInt8], in project: TestProject) throws -> String? {
        let isListed = project.listedKeys.contains(project.key(id))
        return try project.entry(of: user, in: project.key(id)).map { "\($0.score[0]) \(isListed)" }
    }
}

/// A ban in an adopted sorted set.
struct AdoptionSample: StateSample {
    var isInherited = false

    var contract: Contract {
        Contract(
            scope: .project, endedBy: [], isRestored: isInherited, erasure: .removes,
            selfErasure: .keeps(because: "Players can't lift their own bans"), purge: .removes,
            export: .shows { $0.leaderboards.contains(where: \.isHidden) },
            payer: .nobody(because: "A project has a limited number"))
    }

    func fill(_ project: TestProject) throws {
        let key = project.key("b")
        try project.change(key) { try $0.adoptions.adopt(SetAdoption(pattern: "b*"), in: project.name, into: &$1) }
        try SortedSetSample(id: key.id).fill(project)
        for user in TestProject.players {
            try project.change(key) { shard, record in
                guard isInherited else { return try shard.setHidden(true, key, user: user, into: &record) }
                shard.adoptions.inherit([HidingCause(user: user, origin: "day")], under: key, into: &record)
            }
        }
    }

    func observe(_ user: [UInt8], in project: TestProject) throws -> String? {
        let shard = try project.shard(of: project.key("b"))
        guard shard.adoptions.hides(user, under: project.key("b")) else { return nil }
        if isInherited { return shard.adoptions.causes(of: user, under: project.key("b")).map(\.origin).joined() }
        return shard.adoptions.adoptions(of: project.name).map(\.pattern).joined()
    }
}

struct RedisValueSample: StateSample {
    var contract: Contract {
        Contract(
            scope: .project, endedBy: [], isRestored: true, erasure: .keeps(because: "Values are opaque"),
            selfErasure: .keeps(because: "Values are opaque"), purge: .removes,
            export: .omits(because: "Values are opaque"), payer: .storedBytes)
    }

    func fill(_ project: TestProject) throws {
        let (key, fields) = (project.key("b"), TestProject.players.map { ValueField($0, [$0[0]]) })
        try project.change(key) { $0.values.change(key, .putFields(.hash, fields), seed: 1, into: &$1) }
    }

    func observe(_ user: [UInt8], in project: TestProject) throws -> String? {
        try project.shard(of: project.key("b")).values.value(project.key("b"), at: project.now)?[user].map(project.text)
    }
}

/// A Redis transaction in progress across shards.
struct CrossShardTransactionSample: StateSample {
    var contract: Contract {
        Contract(
            scope: .project, endedBy: [], isRestored: false, erasure: .keeps(because: "Commands are opaque"),
            selfErasure: .keeps(because: "Commands are opaque"), purge: .removes,
            export: .omits(because: "Commands are opaque"), payer: .storedBytes)
    }

    func fill(_ project: TestProject) throws {
        let key = project.key("b")
        for user in TestProject.players {
            try project.change(key) { shard, record in
                shard.transactions.noteIntent(user, of: UInt64(user[0]), beside: key, seed: 1, into: &record)
                shard.transactions.noteSteps([(1, user)], of: UInt64(user[0]), at: key, seed: 1, into: &record)
            }
        }
    }

    func observe(_ user: [UInt8], in project: TestProject) throws -> String? {
        let (key, number) = (project.key("b"), UInt64(user[0]))
        let shard = try project.shard(of: key)
        return shard.transactions.reply(toStep: 1, of: number, at: key).map {
            "\($0) \(shard.transactions.hasIntent(of: number, beside: key))"
        }
    }
}
