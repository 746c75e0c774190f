import Leaderboards
import ShardModel

/// Operation 44, settles a season's result.
struct SettleOperation: SimpleOperation, FieldCoded {
    var tag: OperationTag { .settle }

    let leaderboard: UInt32
    let identity: String
    let settled: SettledSeason

    func apply(to leaderboard: Leaderboard) {
        let key = SeasonNote(window: settled.window, season: settled.season).result
        guard var result = leaderboard[key] else { return }
        result.settlement = settled.settlement
        leaderboard.changeNotes { $0[key.bytes] = result.encoded }
    }

    static let layout = Layout(Self.init, .fixed(\.leaderboard), .text(\.identity), .value(\.settled))
}

/// Operation 93, announces the winners of a level or of the overall standings. It changes no state.
struct SettleLevelOperation: SimpleOperation, FieldCoded {
    var tag: OperationTag { .settleLevel }

    let leaderboard: UInt32
    let identity: String
    var settled: SettledSeason

    func apply(to leaderboard: Leaderboard) {}

    static let layout = Layout(Self.init, .fixed(\.leaderboard), .text(\.identity), .value(\.settled))
        .then(.value(\.settled.scope))
}

/// Operation 45, upgrades a claim.
struct UpgradeOperation: SimpleOperation, FieldCoded {
    var tag: OperationTag { .upgradeClaim }

    let leaderboard: UInt32
    let season: String
    let user: [UInt8]
    let upgrade: ClaimUpgrade

    func apply(to leaderboard: Leaderboard) {
        let reward = upgrade.claim.reward
        let key = SeasonNote(window: reward.window, season: season).upgrades(of: user, in: reward.scope)
        let upgrades = (leaderboard[key] ?? []) + [upgrade]
        leaderboard.changeNotes { $0[key.bytes] = upgrades.encoded }
    }

    static let layout = Layout(Self.init, .fixed(\.leaderboard), .text(\.season), .bytes(\.user), .value(\.upgrade))
}

/// Operation 29, a reward is claimed.
struct ClaimOperation: SimpleOperation, FieldCoded {
    var tag: OperationTag { .claim }

    let leaderboard: UInt32
    let season: String
    let user: [UInt8]
    let claim: Claim

    func apply(to leaderboard: Leaderboard) {
        let key = SeasonNote(window: claim.reward.window, season: season).claim(of: user, in: claim.reward.scope)
        leaderboard.changeNotes { $0[key.bytes] = claim.encoded }
    }

    static let layout = Layout(Self.init, .fixed(\.leaderboard), .text(\.season), .bytes(\.user), .value(\.claim))
}
