package import Leaderboards
internal import RankTrees
package import ShardModel

/// Checks a command against its project's plan before anything changes.
package struct Quotas {
    let shard: Shard

    /// What counts towards each project's quotas in this shard, unsorted.
    package var holdings: [(project: String, holdings: Holdings)] {
        shard.usage.all.filter { !$0.isBlank }.map { ($0.project, $0.charged) }
    }

    package func countLeaderboards(with counter: @escaping LeaderboardCounter) {
        shard.usage.leaderboardCounter = counter
    }

    /// Sets the budgets of all projects.
    package func setBudgets(_ budget: (_ project: String) -> Budget?) {
        for account in shard.usage.all {
            set(budget(account.project), of: account)
            followPause(of: account)
        }
    }

    /// Sets the budgets of some projects, where they have an account.
    package func setBudgets(of projects: [String: Budget]) {
        let accounts =
            projects.count < shard.usage.count ? projects.keys.compactMap { shard.usage[$0] } : Array(shard.usage.all)
        for account in accounts {
            if let budget = projects[account.project] { set(budget, of: account) }
            followPause(of: account)
        }
    }

    func set(_ budget: Budget?, of account: UsageAccount) {
        account.scratch.expire(at: shard.time)
        if account.holdings == Holdings() { account.ledger = GrowthLedger() }
        account.allowance = budget.map { Allowance($0, own: account.charged) } ?? Allowance()
        account.tally = account.allowance.isCapped ? account.tally ?? shard.usage.tallies?(account.project) : nil
    }

    private func followPause(of account: UsageAccount) {
        if account.allowance.limits.isPaused {
            shard.usage.pausedProjects.insert(account.project)
        } else if !shard.usage.pausedProjects.isEmpty, shard.usage.pausedProjects.remove(account.project) != nil {
            shard.usage.residents.dueBound = nil
        }
    }

    // MARK: Before a command becomes an operation

    /// Throws if the plan has no room for another leaderboard or plain set, with a first entry if `member` is given.
    func requireBudget(forLeaderboard key: LeaderboardKey, member: UnsafeRawBufferPointer? = nil) throws(Refusal) {
        var growth = Holdings(leaderboards: 1, storedBytes: StoredBytes.ofLeaderboard(key))
        if let member {
            growth.entries = 1
            growth.storedBytes += Self.plainEntryBytes(nameByteCount: member.count)
        }
        try shard.account(of: key.project).require(growth)
    }

    /// Throws if a soft limit is reached. Plain sets aren't asked: they come with a game's scores.
    func requireNoExcess(in project: String) throws(Refusal) {
        if let excess = shard.account(of: project).allowance.excess { throw excess }
    }

    /// Throws if the plan has no room for a new entry in a plain set. `known` is the member's slot, if it was looked
    /// up.
    @inline(__always)
    func requireBudget(
        forEntryOf member: UnsafeRawBufferPointer, known: UInt32?, in leaderboard: Leaderboard
    ) throws(Refusal) {
        guard let account = leaderboard.account else { return }
        let bytes = StoredBytes.ofMember(nameByteCount: member.count) + leaderboard.rules.entryBytes
        // The usual case.
        if account.admits(entries: 1, storedBytes: bytes) { return }
        if let slot = known ?? leaderboard.members.table.find(member), leaderboard.allTime.slot(of: slot) != nil {
            return
        }
        try account.require(Holdings(entries: 1, storedBytes: bytes))
    }

    /// Throws if the plan has no room for the new entries of a submission.
    func requireBudget(for operation: SubmissionOperation, in leaderboard: Leaderboard) throws(Refusal) {
        guard let account = leaderboard.account else { return }
        let most = leaderboard.growthMax(by: operation)
        if account.admits(entries: most.entries, storedBytes: most.storedBytes) { return }
        try account.require(growth(by: operation, in: leaderboard))
    }

    /// The entries and levels that a submission adds.
    func growth(by operation: SubmissionOperation, in leaderboard: Leaderboard) -> Holdings {
        var growth = leaderboard.growth(by: operation, leaderboard.members.table.find(operation.user))
        _ = forEachAttribute(in: operation.attributes) { name, value in
            guard let dimension = leaderboard.form.dimension(named: name) else { return }
            growth.storedBytes += leaderboard.members.growth(byValue: Array(value), dimension: dimension)
        }
        for level in leaderboard.levels(of: operation.attributes) {
            if let number = shard.number(of: level, in: leaderboard) {
                let existing = shard.residentLeaderboard(number)
                growth += existing.growth(by: operation, existing.members.table.find(operation.user))
            } else {
                growth += leaderboard.growth(by: operation, nil, asNewLevel: true)
                growth.storedBytes += StoredBytes.ofLeaderboard(level.key)
            }
        }
        return growth
    }

    /// Throws if the plan has no room for the new ones among these members of a plain set. Called before any of them is
    /// added.
    package func requireBudget(
        toEnter members: some Sequence<ArraySlice<UInt8>>, count: Int, into set: SortedSet?, of key: LeaderboardKey
    ) throws(Refusal) {
        if let set, !set.isPlain { return }
        let account = shard.account(of: key.project)
        let bytesMax = members.reduce(0) { $0 + Self.plainEntryBytes(nameByteCount: $1.count) }
        if set != nil, account.admits(entries: count, storedBytes: bytesMax) { return }
        var growth = Self.growth(of: set, by: members)
        if set == nil { growth += Holdings(leaderboards: 1, storedBytes: StoredBytes.ofLeaderboard(key)) }
        try account.require(growth)
    }

    /// What the new ones among these members add to a plain set.
    static func growth(of set: SortedSet?, by members: some Sequence<ArraySlice<UInt8>>) -> Holdings {
        var growth = Holdings()
        for member in Set(members) where member.withUnsafeBytes({ set?.score(of: $0) }) == nil {
            growth.entries += 1
            growth.storedBytes += plainEntryBytes(nameByteCount: member.count)
        }
        return growth
    }

    /// Throws if the plan has no room for a plain set that replaces the current one.
    ///
    /// - Parameter staged: its earlier levels, if they don't count yet
    package func requireBudget(
        toReplace old: SortedSet?, withMembers count: Int, nameByteCount: Int, of key: LeaderboardKey,
        staged: Holdings = Holdings()
    ) throws(Refusal) {
        var growth = Holdings(
            leaderboards: 1, entries: count,
            storedBytes: StoredBytes.ofLeaderboard(key) + count * Self.plainEntryBytes(nameByteCount: 0) + nameByteCount
        )
        growth += staged
        if let size = old?.leaderboard.countedSize {
            growth.leaderboards = 0
            growth.entries -= size.entries
            growth.storedBytes -= size.storedBytes
        }
        try shard.account(of: key.project).require(growth)
    }

    private static func plainEntryBytes(nameByteCount: Int) -> Int {
        StoredBytes.ofMember(nameByteCount: nameByteCount) + StoredBytes.ofEntry(columns: 1, dimensions: 0)
    }

    package func follow(
        budgets: (@Sendable (_ project: String) -> Budget?)?, tallies: (@Sendable (_ project: String) -> ProjectTally)?
    ) {
        (shard.usage.budgets, shard.usage.tallies) = (budgets, tallies)
    }
}

extension Leaderboard {
    /// An upper bound for what a submission adds, which needs no look-up.
    @inline(__always)
    func growthMax(by operation: SubmissionOperation) -> Holdings {
        let perRow = form.rules.entryBytes + operation.metadata.count
        let perMember = StoredBytes.ofMember(nameByteCount: operation.user.count)
        let rowsMax = 1 + form.definition.windows.count
        let partsMax = operation.attributes.isEmpty ? 0 : form.definition.runDimensions.count
        let bytesMax =
            (1 + partsMax) * (rowsMax * perRow + perMember) + partsMax * LevelKey.storedBytesMax
            + (operation.attributes.isEmpty ? 0 : StoredBytes.ofValuesMax)
        return Holdings(entries: (1 + partsMax) * rowsMax, storedBytes: bytesMax)
    }

    /// The growth that a submission causes for a member; nil means a new member.
    fileprivate func growth(
        by operation: SubmissionOperation, _ member: UInt32?, asNewLevel: Bool = false
    ) -> Holdings {
        let isNew = member.flatMap { allTime.slot(of: $0) } == nil
        let rows = (allTime: isNew ? 1 : 0, seasons: seasonRowsMade(by: operation, member))
        var billed = rows.seasons + (form.rankingsOff.contains(.allTime) ? 0 : rows.allTime)
        if form.rankingsOff.contains(.scores), !asNewLevel { billed = 0 }
        let entryBytes =
            asNewLevel ? StoredBytes.ofEntry(columns: rules.columns.count, dimensions: 0) : rules.entryBytes
        var bytes = billed * entryBytes + (rows.allTime + rows.seasons) * operation.metadata.count
        if member == nil { bytes += StoredBytes.ofMember(nameByteCount: operation.user.count) }
        return Holdings(entries: billed, storedBytes: bytes)
    }

    private func seasonRowsMade(by operation: SubmissionOperation, _ member: UInt32?) -> Int {
        var rows = 0
        for window in definition.windows where window.snapshotsKept == nil {
            if let index = index(ofSeasonAt: operation.at, window: window.name) {
                let slot = seasons[index]
                // A closed season gets no new entry.
                if slot.isClosed { continue }
                if member.flatMap({ slot.board?.slot(of: $0) }) == nil { rows += 1 }
            } else if window.season(at: operation.at) != nil {
                rows += 1
            }
        }
        return rows
    }
}

extension LevelKey {
    /// Upper bound for the stored bytes of an empty level.
    fileprivate static var storedBytesMax: Int { 1024 }
}

extension Shard {
    package var quotas: Quotas { Quotas(shard: self) }
}
