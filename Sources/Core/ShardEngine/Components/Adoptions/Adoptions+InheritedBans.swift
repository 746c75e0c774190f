package import Leaderboards
package import ShardModel

// Members who are hidden under a key stay hidden, for the same causes, when their entries are renamed, copied or stored
// to another key: the *heir* (docs/internals/redis.md).
extension Adoptions {
    /// Whether a ban or a review under this key hides the member. Project-wide bans don't count.
    package func hides(_ member: [UInt8], under key: LeaderboardKey) -> Bool { playerCase(of: member, in: key).hides }

    /// What a copy of a member's entry inherits.
    package func causes(of member: [UInt8], under key: LeaderboardKey) -> [HidingCause] {
        guard let players = shard.usage[key.project]?.adoptions.cases[key], member.isPlayer else { return [] }
        let causes = players[member]?.causes(under: key) ?? []
        let isConcealed = players.conceals && (!causes.isEmpty || shard.bans.hasBan(on: member, in: key.project))
        return isConcealed ? causes + [.concealment] : causes
    }

    /// What a set inherits from one of its sources.
    ///
    /// - Parameters:
    ///   - entries: of the new set; nil if it has all members of the source
    ///   - isStore: false for `RENAME` and `COPY`
    package func causes(
        from key: LeaderboardKey, among entries: [ScoredMember]? = nil, isStore: Bool, at now: Timestamp
    ) -> [HidingCause] {
        guard shard.usage[key.project]?.adoptions.isEmpty == false,
            let overlay = shard.sortedSet(key, at: now)?.leaderboard.overlay
        else { return [] }
        let hidden = overlay.hiddenMembers(among: entries)
        let causes = hidden.flatMap { self.causes(of: $0, under: key) }
        return isStore && overlay.conceals && !hidden.isEmpty ? causes + [.concealment] : causes
    }

    /// Returns the causes that the key will lack once its set is replaced. Call it before the command changes anything.
    package func admit(_ causes: [HidingCause], under key: LeaderboardKey, into record: inout RecordBuilder)
        throws(Refusal) -> [HidingCause]
    {
        if causes.isEmpty { return [] }
        let isAdopted = isAdopted(key)
        var (seen, growth) = (Set<HidingCause>(), 0)
        let new = causes.filter { cause in
            guard cause == .concealment ? !isAdopted : cause.origin != key.id, seen.insert(cause).inserted else {
                return false
            }
            let isKnown = playerCase(of: cause.user, in: key).has(cause)
            if !isKnown { growth += 1 }
            // An unadopted key loses its causes with its set.
            return !isKnown || !isAdopted
        }
        if new.isEmpty { return [] }
        try makeRoom(for: growth, in: \.inheritedCount, beside: key, &record, by: freeing)
        try requireRoom(toLog: [.inherit(key, new)], &record)
        return new
    }

    private func freeing(_ key: LeaderboardKey, _ players: PlayerCases.Values, isGone: Bool) -> AdoptionOperation? {
        players.contains { $0 != $0.disinherited(keepingHiding: !isGone) }
            ? .disinherit(key, keepsHiding: !isGone) : nil
    }

    private func requireRoom(toLog operations: [AdoptionOperation], _ record: inout RecordBuilder) throws(Refusal) {
        // The command has reserved no room for them, and may still need all of its own.
        let room = shard.settings.records.byteCountMax - shard.settings.records.commandByteCountMax
        var byteCount = record.byteCount
        for operation in operations { byteCount += record.measure(operation) }
        guard byteCount < room else { throw .limitReached(what: "bytes of hidden members at once", limit: room) }
    }

    /// Call it after the key has got its new set, with the result of `admit`.
    package func inherit(_ causes: [HidingCause], under key: LeaderboardKey, into record: inout RecordBuilder) {
        if !causes.isEmpty { carryOut(.inherit(key, causes), into: &record) }
    }

    /// Drops what a key has inherited, because the entries have left it.
    package func disinherit(_ key: LeaderboardKey, into record: inout RecordBuilder) {
        guard shard.usage[key.project]?.adoptions.cases[key]?.values.contains(where: { $0.inheritedCount > 0 }) == true,
            !record.isFull
        else { return }
        carryOut(.disinherit(key, keepsHiding: false), into: &record)
    }

    // MARK: Partial restores

    /// What a set in a backup has inherited. It names only members, and so nobody whose erasure has been repeated.
    func inheritance(of set: SortedSet) -> AdoptionOperation? {
        var causes: [HidingCause] = []
        for player in playerCases(under: set.leaderboard.key) {
            if player.user.isPlayer, player.user.withUnsafeBytes({ set.score(of: $0) }) == nil { continue }
            if player.ban == .inherited { causes.append(HidingCause(banOf: player.user)) }
            causes += player.inherited
        }
        return causes.isEmpty ? nil : .inherit(set.leaderboard.key, causes)
    }

    /// Returns the operations that give `keys` the causes that they have lost. Call it before any key is replaced.
    func admit(restored operations: [AdoptionOperation], under keys: [LeaderboardKey], _ record: inout RecordBuilder)
        throws(Refusal) -> [AdoptionOperation]
    {
        let restored = Set(keys)
        var (admitted, growth) = ([AdoptionOperation](), 0)
        for case .inherit(let key, let causes) in operations {
            // A cause that the key still has is more recent than the backup's.
            let lost = causes.filter { cause in
                let player = playerCase(of: cause.user, in: key)
                return !player.has(cause) && !player.inherited.contains(where: cause.isSame)
            }
            guard restored.contains(key), !lost.isEmpty else { continue }
            admitted.append(.inherit(key, lost))
            growth += lost.count
        }
        if admitted.isEmpty { return [] }
        try makeRoom(for: growth, in: \.inheritedCount, beside: keys[0], &record) { key, players, isGone in
            restored.contains(key) ? nil : freeing(key, players, isGone: isGone)
        }
        try requireRoom(toLog: admitted, &record)
        return admitted
    }

    // MARK: After a moderator's action

    /// Nil for a leaderboard that hasn't taken the key of an adopted set, and so has no heirs.
    ///
    /// - Parameter reviews: the player's under this key
    package func origin(_ key: LeaderboardKey, of user: [UInt8], reviews: [ScoreReview]) -> HidingOrigin? {
        if shard.inMemory(key)?.isPlainSet == false, shard.usage[key.project]?.adoptions.isEmpty != false { return nil }
        var player = playerCase(of: user, in: key)
        player.reviews = reviews
        return HidingOrigin(id: key.id, user: user, causes: player.ownCauses(under: key) + player.inherited)
    }

    /// The keys in this shard that `update` would change, in no order.
    package func outdatedHeirs(of origin: HidingOrigin, in project: String) -> [LeaderboardKey] {
        (shard.usage[project]?.adoptions.cases ?? [:]).compactMap { key, players in
            players[origin.user].flatMap { origin.updating($0) == $0 ? nil : key }
        }
    }

    package func update(heir key: LeaderboardKey, from origin: HidingOrigin, into record: inout RecordBuilder)
        throws(Refusal)
    {
        try store(origin.updating(playerCase(of: origin.user, in: key)), in: key, &record)
    }
}

/// The present state of a player's ban and reviews under one key, for its heirs.
package struct HidingOrigin: Hashable, FieldCoded {
    let id: String
    let user: [UInt8]
    let causes: [HidingCause]

    /// The `origin` of each ban under the key, whether its own or inherited.
    package func banOrigins() -> [String] { causes.filter(\.isBan).map(\.origin) }

    fileprivate func updating(_ heir: PlayerCase) -> PlayerCase {
        var heir = heir
        heir.inherited = heir.inherited.compactMap { $0.origin == id ? causes.first(where: $0.isSame) : $0 }
        return heir
    }

    package static let layout = Layout(Self.init, .text(\.id), .bytes(\.user), .value(\.causes))
}
