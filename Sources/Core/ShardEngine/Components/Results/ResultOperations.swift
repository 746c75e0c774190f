import Leaderboards
import ShardModel

/// Operation 44, settles a season's result: run the season's identity, then the `SettledSeason`.
struct SettleOperation: SimpleOperation {
    static let tag = OperationTag.settle

    let leaderboard: UInt32
    let identity: String
    let settled: SettledSeason

    func apply(to leaderboard: Leaderboard) {
        let key = SeasonNote(window: settled.window, season: settled.season).result
        guard var result = leaderboard[key] else { return }
        result.settlement = settled.settlement
        leaderboard.changeNotes { $0[key.bytes] = result.encoded }
    }
}

extension SettleOperation {
    func write(to writer: inout ByteWriter) {
        writer.write(leaderboard)
        writer.writeRun(identity)
        settled.write(to: &writer)
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        leaderboard = try reader.read()
        identity = try reader.readString()
        settled = try reader.readValue()
    }
}

/// Operation 45, upgrades a claim: run season, run user, the new claim, the replaced claim.
struct UpgradeOperation: SimpleOperation {
    static let tag = OperationTag.upgradeClaim

    let leaderboard: UInt32
    let season: String
    let user: [UInt8]
    let upgrade: ClaimUpgrade

    func apply(to leaderboard: Leaderboard) {
        let key = SeasonNote(window: upgrade.claim.reward.window, season: season).upgrades(of: user)
        let upgrades = (leaderboard[key] ?? []) + [upgrade]
        leaderboard.changeNotes { $0[key.bytes] = upgrades.encoded }
    }
}

extension UpgradeOperation {
    func write(to writer: inout ByteWriter) {
        writer.write(leaderboard)
        writer.writeRun(season)
        writer.writeRun(user)
        upgrade.write(to: &writer)
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        leaderboard = try reader.read()
        season = try reader.readString()
        user = try reader.readArray()
        upgrade = try reader.readValue()
    }
}

/// Operation 29, a reward is claimed: run season, run user, the claim.
struct ClaimOperation: SimpleOperation {
    static let tag = OperationTag.claim

    let leaderboard: UInt32
    let season: String
    let user: [UInt8]
    let claim: Claim

    func apply(to leaderboard: Leaderboard) {
        let key = SeasonNote(window: claim.reward.window, season: season).claim(of: user)
        leaderboard.changeNotes { $0[key.bytes] = claim.encoded }
    }
}

extension ClaimOperation {
    func write(to writer: inout ByteWriter) {
        writer.write(leaderboard)
        writer.writeRun(season)
        writer.writeRun(user)
        claim.write(to: &writer)
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        leaderboard = try reader.read()
        season = try reader.readString()
        user = try reader.readArray()
        claim = try reader.readValue()
    }
}
