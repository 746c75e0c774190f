import Leaderboards
import ShardModel

/// A shard's data about one project. Leaderboards refer to it directly, so that counting needs no look-up.
final class UsageAccount {
    let project: String
    var counters = UsageCounters()
    /// When a gateway last reported requests. Not stored.
    var reportedAt = Timestamp(milliseconds: .min)
    /// The sum over the project's leaderboards in this shard.
    var holdings = Holdings() {
        didSet {
            if let tally, holdings != oldValue { tally.report(charged) }
            guard holdings.leaderboards != oldValue.leaderboards, allowance.limits.leaderboardsMax != nil else {
                return
            }
            _ = leaderboardCounter?(project, holdings.leaderboards, .max)
        }
    }
    /// Filled only if there is a `tally`.
    var scratch = ScratchSpace() { didSet { tally?.report(charged) } }
    /// What counts towards the quotas.
    var charged: Holdings { holdings.subtracting(scratch.total) }
    /// How much the holdings may grow. Never affects anything stored or hashed.
    var allowance = Allowance()
    /// Nil unless the plan caps entries or stored bytes.
    var tally: ProjectTally?
    var ledger = GrowthLedger()
    /// Only during `Quotas.charging`.
    var currentShare: StorageShare?
    /// The shard's list, where leaderboards report that they are in use.
    let residents: ResidencyList
    fileprivate(set) var leaderboardCounter: LeaderboardCounter?
    var states = AccountStates()
    /// Definitions shared by leaderboards of the project, most recent last.
    private var forms: [LeaderboardForm] = []
    private static let formCountMax = 16

    init(project: String, residents: ResidencyList) {
        self.project = project
        self.residents = residents
    }

    /// Returns an equal form if other leaderboards have one, so that thousands with the same definition share it.
    func shared(_ form: LeaderboardForm) -> LeaderboardForm {
        if let known = forms.first(where: { $0 === form || $0.definition == form.definition }) { return known }
        if forms.count == Self.formCountMax { forms.removeFirst() }
        forms.append(form)
        return form
    }

    /// Whether nothing was ever counted, so that the account might as well not exist.
    var isBlank: Bool { counters == UsageCounters() && holdings == Holdings() }

    var usage: ProjectUsage { ProjectUsage(counters: counters, holdings: holdings) }
}

// Format in the shard's manifest:
//
//   varint  number of the last record before counting started; 0 if all were counted
//   varint  projects, sorted by name, then for each:
//             run project, then varints: scores accepted, scores unchanged, set entries changed, leaderboards created,
//             leaderboards deleted, reads reported, requests reported
//
/// The accounts of all projects that were ever active in a shard. Their holdings aren't stored, because they follow
/// from the sizes of the leaderboards.
struct UsageTable {
    private var accounts: [String: UsageAccount] = [:]
    let residents = ResidencyList()
    /// Counting started after this record, with the checkpoint of a version that didn't count. 0 if everything was
    /// counted.
    var countedSince: UInt64 = 0
    /// Projects whose due work waits, because they are deleted. Set with the budgets.
    var pausedProjects: Set<String> = []
    /// Returns the budget of a project that has no account here yet. Set by the owner of the shard.
    var budgets: (@Sendable (_ project: String) -> Budget?)?
    /// Returns the tally of a project whose plan caps its entries or stored bytes. Set by the owner of the shard.
    var tallies: (@Sendable (_ project: String) -> ProjectTally)?
    var leaderboardCounter: LeaderboardCounter? {
        didSet { for account in accounts.values { account.leaderboardCounter = leaderboardCounter } }
    }

    subscript(project: String) -> UsageAccount? { accounts[project] }

    /// The accounts of a project's API keys, unsorted.
    func keyAccounts(of project: String) -> [UsageAccount] {
        let prefix = Array("\(project)/".utf8)
        return accounts.values.filter { $0.project.utf8.starts(with: prefix) }
    }

    mutating func removeKeyAccount(_ name: String) {
        if ReportedUsage.owner(ofAccount: name).key != nil { accounts[name] = nil }
    }

    /// Those of projects are never removed, because leaderboards refer to them.
    mutating func account(of project: String) -> UsageAccount {
        if let account = accounts[project] { return account }
        let account = UsageAccount(project: project, residents: residents)
        account.leaderboardCounter = leaderboardCounter
        accounts[project] = account
        return account
    }

    /// All accounts with counts, sorted by name, because the order of a dictionary must not affect anything stored or
    /// hashed.
    var sorted: [UsageAccount] { accounts.values.filter { !$0.isBlank }.sorted { $0.project < $1.project } }

    /// Unsorted.
    var all: some Sequence<UsageAccount> { accounts.values }

    var count: Int { accounts.count }
    var memoryBytes: Int { accounts.capacity * 256 }

    func write(to writer: inout ByteWriter) {
        writer.writeVarint(countedSince)
        let counted = sorted.filter { $0.counters != UsageCounters() }
        writer.writeVarint(UInt64(counted.count))
        for account in counted {
            writer.writeRun(account.project)
            for counter in UsageCounters.all { writer.writeVarint(account.counters[keyPath: counter]) }
        }
    }

    mutating func read(from reader: inout ByteReader) throws(ByteReader.Problem) {
        countedSince = try reader.readVarint()
        for _ in 0..<(try reader.readCount(atMost: 1 << 30)) {
            let account = account(of: try reader.readString())
            guard account.counters == UsageCounters() else { throw .invalid("a project twice") }
            for counter in UsageCounters.all { account.counters[keyPath: counter] = try reader.readVarint() }
        }
    }
}

/// Counters stay in the shard that has counted them, unless a restore hands them on with `inheritCounters`.
struct UsageSection: ManifestTable {
    let shard: Shard
    var section: ManifestSection { .usage }
    var isEmpty: Bool { false }

    func write(to writer: inout ByteWriter, forHash: Bool) {
        if forHash { shard.writeUsage(to: &writer) } else { shard.usage.write(to: &writer) }
    }

    func read(from reader: inout ByteReader, of manifest: ShardManifest) throws(ByteReader.Problem) {
        try shard.usage.read(from: &reader)
    }

    func dropMoved(by division: Division) {}

    func removeAll() {}
}
