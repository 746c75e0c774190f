import Leaderboards
import ShardModel

/// The rewards that players have claimed, by season and ranking. `Paying` decides who may claim what.
struct Claims {
    let shard: Shard
}

extension Leaderboard {
    /// The player's claim, after any upgrades.
    func claim(of user: [UInt8], in slot: SeasonSlot, _ scope: RewardScope = .leaderboard) -> Claim? {
        guard let first = self[slot.note.claim(of: user, in: scope)] else { return nil }
        return self[slot.note.upgrades(of: user, in: scope)]?.last?.claim ?? first
    }

    /// A stored claim, followed by its upgrades.
    func history(of claim: Claim, by user: [UInt8], season: String) -> [PlayerData.SeasonClaim] {
        let key = SeasonNote(window: claim.reward.window, season: season).upgrades(of: user, in: claim.reward.scope)
        return ([claim] + (self[key] ?? []).map(\.claim)).map { PlayerData.SeasonClaim(season: season, $0) }
    }

    /// Without its upgrades.
    func firstClaim(of user: [UInt8], in slot: SeasonSlot, _ scope: RewardScope) -> Claim? {
        self[slot.note.claim(of: user, in: scope)]
    }

    func upgrades(of user: [UInt8], in slot: SeasonSlot, _ scope: RewardScope) -> [ClaimUpgrade] {
        self[slot.note.upgrades(of: user, in: scope)] ?? []
    }

    func hasClaims(in slot: SeasonSlot) -> Bool {
        hasNotes && members.notes.contains(prefix: slot.note.claimPrefixes[0])
    }

    /// Where `forEachClaim` finds a player's first claim.
    func placeOfClaims(of user: [UInt8], in slot: SeasonSlot) -> [UInt8] {
        Array(slot.note.claim(of: user).bytes.dropFirst(slot.note.claimPrefixes[0].count))
    }

    /// Visits a season's claims while `body` returns true. `start` is the `place` of an earlier visit, or empty.
    func forEachClaim(
        in slot: SeasonSlot, from start: [UInt8], _ body: (_ place: [UInt8], _ user: [UInt8], RewardScope) -> Bool
    ) {
        let prefix = slot.note.claimPrefixes[0]
        members.notes.forEach(from: prefix + start) { key, _ in
            guard key.starts(with: prefix), let user = Note.player(inKey: key).map({ Array($0) }) else { return false }
            return body(Array(key.dropFirst(prefix.count)), user, slot.note.scope(inKey: key, of: user))
        }
    }

    /// Of all claims and upgrades of a season. 0 if there are none.
    func claimsChecksum(of slot: SeasonSlot) -> UInt64 {
        var sum: UInt64 = 0
        for prefix in slot.note.claimPrefixes {
            members.notes.forEachNote(withPrefix: prefix) { key, value in
                var hasher = ContentHasher(seed: checksum(ofBuffer: key))
                hasher.combine(checksum(ofBuffer: value))
                sum &+= hasher.finalize().low
            }
        }
        return sum
    }
}

extension Reconciliation {
    /// Returns the players whose claims are new.
    func copyClaims(of slot: Leaderboard.SeasonSlot, from copy: Copy, _ record: inout RecordBuilder)
        -> [RewardScope: [[UInt8]]]
    {
        var players: [RewardScope: [[UInt8]]] = [:]
        for prefix in slot.note.claimPrefixes {
            copy.notes?.forEachNote(withPrefix: prefix) { key, value in
                let operation = NoteOperation(leaderboard: whole.number, key: Array(key), value: Array(value))
                guard whole.members.notes[operation.key] != operation.value else { return }
                shard.carryOut(operation, into: &record)
                guard let player = Note.player(inKey: key).map({ Array($0) }) else { return }
                players[slot.note.scope(inKey: key, of: player), default: []].append(player)
            }
        }
        return players
    }
}

extension Claims: ShardComponent {
    static var storage: [ComponentStorage] { [.notes(["c": Claim.self, "I": [ClaimUpgrade].self])] }
    static let payer = Payer.player

    func handle(_ event: LifecycleEvent, into record: inout RecordBuilder) {
        switch event {
        case .erasure(let erasure), .selfErasure(let erasure):
            for slot in erasure.leaderboard.seasons where erasure.leaderboard.hasNotes {
                erasure.removeNotes(slot.note.claim(of: erasure.user).bytes)
                erasure.removeNotes(slot.note.upgrades(of: erasure.user).bytes)
            }
        // `Results` copies the claims of a season while it checks that the backup has the same winners.
        case .partialRestore: break
        case .creation, .redefinition, .reranking, .deletion, .undeletion, .projectErasure, .purge, .closing, .rewrite,
            .retirement,
            .levelClear:
            break
        }
    }

    func mayClose(_: Leaderboard.SeasonSlot, of _: Leaderboard, into _: inout RecordBuilder) -> Bool { true }
    func holds(on _: Prize) -> PrizeHolds { [] }

    func export(_ user: [UInt8], from leaderboard: Leaderboard, to data: inout PlayerData) {
        for slot in leaderboard.seasons where leaderboard.hasNotes {
            for bytes in leaderboard.members.notes.values(withPrefix: slot.note.claim(of: user).bytes) {
                data.claims += leaderboard.history(of: Note.value(validated: bytes), by: user, season: slot.season.id)
            }
        }
    }
}
