import Leaderboards
import ShardModel

extension SeasonNote {
    /// The key for the leaderboard's own ranking is the prefix of all the player's claims.
    func claim(of user: [UInt8], in scope: RewardScope = .leaderboard) -> NoteKey<Claim> { key("c", user, scope) }

    func upgrades(of user: [UInt8], in scope: RewardScope = .leaderboard) -> NoteKey<[ClaimUpgrade]> {
        key("I", user, scope)
    }

    /// The ranking that the key of a player's claim or upgrades names.
    func scope(inKey key: UnsafeRawBufferPointer, of user: [UInt8]) -> RewardScope {
        var reader = ByteReader(UnsafeRawBufferPointer(rebasing: key.dropFirst(claim(of: user).bytes.count)))
        return (try? RewardScope.decode(reader.readArray())) ?? .leaderboard
    }

    private func key<Value>(_ letter: Unicode.Scalar, _ user: [UInt8], _ scope: RewardScope) -> NoteKey<Value> {
        scope == .leaderboard ? NoteKey(in: prefix, letter, user) : NoteKey(in: prefix, letter, user, scope.encoded)
    }

    /// The prefixes of all claims and of all upgrades.
    var claimPrefixes: [[UInt8]] { [claim(of: []).bytes, upgrades(of: []).bytes].map { Array($0.dropLast()) } }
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
