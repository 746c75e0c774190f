import Leaderboards
import ShardModel

@testable import ShardEngine

struct DeviceSample: StateSample {
    var contract: Contract {
        Contract(
            scope: .project, endedBy: [], isRestored: false, erasure: .removes, selfErasure: .removes, purge: .removes,
            export: .shows { !$0.account.signedOut.isEmpty }, payer: .storedBytes)
    }

    func fill(_ project: TestProject) throws {
        for user in TestProject.players {
            try project.change(project.directory) { shard, record in
                _ = try shard.accounts.signOut(Device(.first), of: user, in: project.name, into: &record)
            }
        }
    }

    func observe(_ user: [UInt8], in project: TestProject) throws -> String? {
        try project.shard(of: project.directory).accounts.devices(of: user, in: project.name).first?.id.text
    }
}

struct DeviceKeySample: StateSample {
    var contract: Contract {
        Contract(
            scope: .project, endedBy: [], isRestored: false, erasure: .keepsAnonymously, selfErasure: .keepsAnonymously,
            purge: .removes, export: .omits(because: "The keys belong to no player"), payer: .storedBytes)
    }

    func fill(_ project: TestProject) throws {
        try project.change(project.directory) { shard, record in
            _ = try shard.accounts.adopt(signingKey: [1], in: project.name, into: &record)
            let key = DeviceKey(createdAt: record.time, bytes: [2])
            try shard.accounts.rotate(to: key, in: project.name, into: &record)
            _ = try shard.accounts.retireKeys(in: project.name, into: &record)
        }
    }

    func observe(_ user: [UInt8], in project: TestProject) throws -> String? {
        try project.shard(of: project.directory).accounts.deviceKeys(of: project.name).first?.bytes.description
    }
}
