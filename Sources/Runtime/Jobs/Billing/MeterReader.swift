import Billing
package import ControlPlane
package import Leaderboards
import NodeCalls
package import ShardModel

/// Makes the five meters of what shards and webhooks have counted.
package struct MeterReader: Sendable {
    package typealias Customer = (tenant: Tenant, project: Project, quota: Quota)

    private let source: String
    private let start: Timestamp
    let customers: @Sendable () -> [Customer]
    private let accounts: @Sendable (_ projects: Set<String>?) async throws -> [String: ProjectUsage]
    private let webhooks: @Sendable () async -> [String: Int64]

    /// - Parameters:
    ///   - source: names the log, the same after each start
    ///   - start: when this process began
    ///   - accounts: those of some projects and their keys, or all
    ///   - webhooks: totals by project, as far as they are known now
    package init(
        source: String, start: Timestamp, customers: @escaping @Sendable () -> [Customer],
        accounts: @escaping @Sendable (_ projects: Set<String>?) async throws -> [String: ProjectUsage],
        webhooks: @escaping @Sendable () async -> [String: Int64]
    ) {
        self.source = source
        self.start = start
        self.customers = customers
        self.accounts = accounts
        self.webhooks = webhooks
    }

    /// A reading of zero, if no project can have been used before this process began.
    var baseline: MeterRound? {
        customers().allSatisfy { $0.project.createdAt >= start } ? MeterRound(source: source, at: start, []) : nil
    }

    func read(_ share: JobShare, by clock: any NodeClock) async throws -> MeterRound {
        let customers = customers().filter { share.includes($0.project.id.text) }
        let accounts = try await accounts(share.isSpread ? Set(customers.map(\.project.id.text)) : nil)
        let webhooks = await webhooks()
        var keys: [String: [String: Int64]] = [:]
        for (name, usage) in accounts {
            guard case (let project, let key?) = ReportedUsage.owner(ofAccount: name) else { continue }
            keys[project, default: [:]][key] = Int64(clamping: usage.counters.requestsReported)
        }
        let readings = customers.map { tenant, project, _ in
            let id = project.id.text
            let totals = Quantities(accounts[id] ?? ProjectUsage(), webhooks: webhooks[id] ?? 0)
            var reading = MeterRound.Reading(tenant: tenant.id.text, project: id, plan: tenant.plan.text, totals)
            reading.requestsOfKeys = keys[id] ?? [:]
            reading.isNew = project.createdAt >= start
            reading.isDeleted = project.isDeleted || tenant.status == .deleted
            return reading
        }
        var round = MeterRound(source: source, at: clock.now(), readings)
        round.isPartial = share.isSpread
        return round
    }
}

extension Quantities {
    fileprivate init(_ usage: ProjectUsage, webhooks: Int64) {
        let counters = usage.counters
        self.init { meter in
            switch meter {
            case .requests: Int64(clamping: counters.requestsReported)
            case .scores: Int64(clamping: counters.scoresAccepted &+ counters.scoresUnchanged)
            case .entries: Int64(usage.holdings.entries)
            case .storedBytes: Int64(usage.holdings.storedBytes)
            case .webhooks: webhooks
            }
        }
    }
}
