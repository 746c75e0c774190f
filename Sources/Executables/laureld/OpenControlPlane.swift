import Billing
import ControlDatabase
import ControlPlane
import Foundation
import HTTPGateway
import Leaderboards
import Logging
import NATS
import NodeSettings
import NodeStorage
import ServiceLifecycle
import StoragePorts
import Telemetry
import Tenancy
import UseCases

/// The open control database, and what a node reads from it. The first start creates it, with a tenant and a project `default`.
struct OpenControlPlane {
    let store: SQLControlStore
    /// Before the first project can have been made by this node.
    let openedAt = AccessClock.system.now()
    let directory: AccessDirectory
    let gatekeeper: Gatekeeper
    let audit: AuditWriter
    let watch: DatabaseWatch
    /// Its history may be taken over.
    let lostInstallation: Int64?
    /// Whether the node is new, and its cluster isn't.
    let isJoining: Bool
    let grace = GracePeriod(since: nil)
    /// The records that the node has started from, if the database was down or refused.
    let copied: [ControlRecord]?
    /// Nil unless the pepper is wrong.
    private(set) var pepperWatch: (any Service)?

    /// - Parameter key: the admin key of project `default`, which is added if it is missing
    init(
        _ context: StartContext, key: APIKey, keySets: any KeySetFetcher, log: any CommitLog,
        closing closer: inout Closer
    ) async throws {
        let check = try PepperCheck(context)
        let pepper = check.pepper
        var joined: Int64?
        let control = try await context.directory.openControl(context.settings, pepper: pepper, adminKey: key) {
            joined = try await (log as? StreamLog)?.installation()
            return joined
        }
        isJoining = joined != nil
        lostInstallation = context.settings.lostInstallation ?? control.known.formerInstallation
        closer.add { await control.close() }
        store = control.store
        copied = control.outage?.records
        audit = AuditWriter(
            store: store, spool: context.directory.auditSpool, clockSkew: context.auditClockSkew, logger: context.logger
        )
        directory = AccessDirectory(
            store: store, logger: context.logger, monthlyRequests: Self.monthlyRequests(in: store),
            requestMarks: { [store] in try await store.meteredRequests(since: $0 - 1) },
            didRead: { [copy = control.copy, logger = context.logger] records, areAll in
                do {
                    if areAll { try await copy?.replace(with: records) } else { try await copy?.add(records) }
                    if areAll { RaisedFaults.clear("the control copy") }
                } catch {
                    let message =
                        "The node can't copy the control database, so the next start needs Postgres: \(error)."
                    logger.raise(
                        .warning(.postgres, message, advice: "Check the data directory's disk, and restart the node."),
                        of: "the control copy")
                }
            })
        var access = Gatekeeper.Configuration()
        access.sharesLimits = context.settings.cluster.name != nil
        access.players.publicURL = context.settings.publicURL
        access.players.privateRanges = context.settings.loginRanges
        gatekeeper = Gatekeeper(
            directory: directory, pepper: pepper, configuration: access, keySets: keySets, logger: context.logger)
        watch = DatabaseWatch(context, control, directory)
        context.checks.add { [weak watch] in watch?.faults() ?? [] }
        closer.add { [watch] in await watch.save(isHistoryClosed: true) }
        try await audit.recover()
        if let outage = control.outage {
            context.console.say("Postgres is unavailable, so the node starts with the keys it knew: \(outage.reason)")
            directory.preload(outage.records)
            return
        }
        do {
            try await grace.load(from: store, at: openedAt)
            try await DefaultRecords.create(in: store)
            control.identity.installation = try await store.installation()
            let digests = pepper.storedDigests(of: key.text)
            let records = try await DefaultRecords.records(like: key, pepper, in: store)
            if try await check.compare(with: store, adminKey: key, records) {
                pepperWatch = check.job(with: store, adminKey: key)
            }
            // A revoked key is known too, and stays revoked, also under another pepper.
            let hasEnded = records.max { $0.createdAt < $1.createdAt }?.isValid(at: AccessClock.system.now()) == false
            if !hasEnded, !records.contains(where: { digests.contains($0.digest) }) {
                try await DefaultRecords.add(key, digests[0], to: store)
            }
            try await directory.recall(await Self.records(in: control.copy, logger: context.logger))
            try await directory.refresh()
            await watch.check()
        } catch let error as ControlError {
            throw StartError("the control database: \(error.words)")
        }
    }

    /// A damaged copy must not prevent the start, which replaces it.
    private static func records(in copy: ControlCopy?, logger: Logger) async -> [ControlRecord] {
        do {
            return try await copy?.records(ofAnyOrigin: true) ?? []
        } catch {
            logger.warning("can't read the copy of the control database, so lost revocations go unnoticed: \(error)")
            return []
        }
    }

    /// By the meters, which add up regions and survive restores. In the month of an upgrade they lack its first days.
    private static func monthlyRequests(in store: SQLControlStore) -> AccessDirectory.MonthlyRequests {
        let counters = AccessDirectory.monthlyRequests(in: store)
        return { id, number in
            guard let project = try await store.project(id) else { return 0 }
            let usage = try await store.usage(of: project, in: Month(rawValue: Int(number)))
            let isWhole = usage.days.first?.day == max(usage.month.days.lowerBound, project.createdAt.day)
            return isWhole ? usage.quantities[.requests] : try await counters(id, number)
        }
    }

    /// All projects, with their grace periods in their quotas.
    var customers: [(tenant: Tenant, project: Project, quota: Quota)] {
        let now = AccessClock.system.now()
        return directory.customers.map { ($0, $1, grace.applied(to: $2, of: $1, at: now)) }
    }

    /// The CORS rules of the projects' settings.
    var crossOrigin: CrossOrigin {
        var rules = CrossOrigin(
            origins: { [directory] in ProjectID($0).map(directory.corsOrigins) ?? [] },
            isKnownOrigin: { [directory] in directory.isKnownOrigin($0) })
        rules.didRefuse = { [gatekeeper] origin, project in
            gatekeeper.noteRefused(origin: origin, in: project.flatMap { ProjectID($0) })
        }
        return rules
    }
}
