internal import Leaderboards
package import ShardModel

extension Shard {
    /// The number of the last record before counting started; 0 if all were counted.
    package var usageCountedSince: UInt64 { usage.countedSince }

    /// Adds the reports of gateways.
    package func report(_ reports: some Sequence<ReportedUsage>, into record: inout RecordBuilder) {
        for report in reports where report.reads > 0 || report.requests > 0 {
            let limited = ReportedUsage(
                project: report.project, reads: min(report.reads, ReportedUsage.countMax),
                requests: min(report.requests, ReportedUsage.countMax))
            if usage[report.project] == nil, usage.count >= settings.keyAccountCountMax {
                let project = ReportedUsage.owner(ofAccount: report.project).project
                dropKeyAccounts(of: project, beyond: settings.keyAccountCountMax - 1, into: &record)
            }
            apply(log(ReportOperation(limited), into: &record))
        }
    }

    /// Drops some request counters of API keys, the longest idle first. Operation 82 has just the name of one.
    func dropKeyAccounts(of project: String, beyond keptCount: Int, into record: inout RecordBuilder) {
        var accounts = usage.keyAccounts(of: project)
        guard accounts.count > keptCount else { return }
        accounts = accounts.sorted { ($0.reportedAt, $0.project) < ($1.reportedAt, $1.project) }
        for account in accounts.dropLast(keptCount).prefix(64) where record.hasSpareRoom {
            begin(.dropKeyAccount, in: &record)
            record.writer.writeRun(account.project)
            usage.removeKeyAccount(account.project)
        }
    }

    func apply(_ operation: ReportOperation) {
        let account = account(of: operation.report.project)
        account.reportedAt = time
        account.counters.readsReported &+= operation.report.reads
        account.counters.requestsReported &+= operation.report.requests
        isDirty = true
    }

    /// A fingerprint of the accounts alone. They differ between shards that started counting at different records.
    package func usageHash() -> ChainHash {
        var writer = ByteWriter(capacity: 1024)
        writeUsage(to: &writer)
        return writer.withBytes { ChainHash.zero.extended(by: $0) }
    }

    func writeUsage(to writer: inout ByteWriter) {
        usage.write(to: &writer)
        for account in usage.sorted {
            writer.writeRun(account.project)
            writer.write(Int64(account.holdings.leaderboards))
            writer.write(Int64(account.holdings.entries))
            writer.write(Int64(account.holdings.storedBytes))
        }
    }

    /// A project's account. Creates it if necessary.
    func account(of project: String) -> UsageAccount {
        if let account = usage[project] { return account }
        let account = usage.account(of: project)
        if let budget = usage.budgets?(project) { quotas.set(budget, of: account) }
        return account
    }
}

// Checkpoints of versions that didn't count usage.
extension Shard {
    /// Leaderboards on disk with unknown sizes.
    package var unsized: [StoredLeaderboard] {
        sortedNumbers.compactMap { leaderboards[$0]?.stored }.filter { !$0.size.isExact }
    }

    /// Sets a size that was estimated from a leaderboard's manifest.
    package func setSize(_ size: LeaderboardSize, of stored: StoredLeaderboard) {
        guard case .stored(stored)? = leaderboards[stored.number] else { return }
        usage.account(of: stored.key.project).count(size, insteadOf: stored.size)
        var sized = stored
        sized.size = size
        leaderboards[stored.number] = .stored(sized)
    }
}

extension UsageAccount {
    /// Counts a key that enters the shard, or leaves it if `change` is -1.
    func count(_ kind: KeyKind, _ change: Int = 1) {
        if kind.policy.counted == .keyAndSize { holdings.leaderboards += change }
    }

    /// The lifetime counters go by the id alone, so that a replay agrees with the checkpoints of earlier releases.
    func countCreation(of key: LeaderboardKey, _ kind: KeyKind) {
        count(kind)
        if key.kind == .clientKey { counters.leaderboardsCreated &+= 1 }
    }

    func countDeletion(of key: LeaderboardKey, _ kind: KeyKind) {
        count(kind, -1)
        if key.kind == .clientKey { counters.leaderboardsDeleted &+= 1 }
    }

    @inline(__always)
    func count(_ size: LeaderboardSize, insteadOf old: LeaderboardSize) {
        holdings.entries += size.billed.entries - old.billed.entries
        holdings.storedBytes += size.billed.storedBytes - old.billed.storedBytes
    }
}

extension Leaderboard {
    /// Updates the project's account after a change of the leaderboard's size.
    @inline(__always)
    func settle() {
        var size = members.size
        if !form.rankingsOff.isEmpty { size.waived = waivedSize(of: size) }
        if size == countedSize { return }
        // The memory may have changed, too. Small leaderboards are listed as long as they aren't folded.
        enlist()
        if kind.policy.counted != .nothing { account?.count(size, insteadOf: countedSize) }
        countedSize = size
    }
}
