import Charges
import ControlPlane
import Foundation
import HTTPGateway
import LaureldSettings
import Leaderboards
import SQLDatabases
import Tenancy

/// The open control database, and what a node reads from it. The first start creates it, with a tenant and a project `default`.
struct OpenControlPlane {
    let store: SQLControlStore
    /// Before the first project can have been made by this node.
    let openedAt = AccessClock.system.now()
    let directory: AccessDirectory
    let gatekeeper: Gatekeeper

    /// - Parameter key: the admin key of project `default`, which is added if it is missing
    init(
        _ context: StartContext, key: APIKey, keySets: any KeySetFetcher, closing closer: inout Closer
    ) async throws {
        Self.warnOfOwnPepper(context)
        let pepper = try context.directory.pepper(context.settings)
        let store = try await Self.store(context.settings, in: context.directory)
        closer.add { await store.close() }
        self.store = store
        directory = AccessDirectory(
            store: store, logger: context.logger, monthlyRequests: Self.monthlyRequests(in: store))
        var access = Gatekeeper.Configuration()
        access.players.publicURL = context.settings.publicURL
        gatekeeper = Gatekeeper(
            directory: directory, pepper: pepper, configuration: access, keySets: keySets, logger: context.logger)
        do {
            try await Self.makeDefaults(in: store)
            let digest = pepper.digest(of: key.text)
            let records = try await Self.records(like: key, digest, in: store)
            Self.warnOfChangedPepper(context, records, digest)
            // A revoked key is known too, and stays revoked, also under another pepper.
            let hasEnded = records.max { $0.createdAt < $1.createdAt }?.isValid(at: AccessClock.system.now()) == false
            if !hasEnded, !records.contains(where: { $0.digest == digest }) {
                try await Self.add(key, digest, to: store)
            }
            try await directory.refresh()
        } catch let error as ControlError {
            throw StartError("the control database: \(error.words)")
        }
    }

    /// A node with another pepper than its cluster looks healthy, and refuses every key but its own.
    private static func warnOfOwnPepper(_ context: StartContext) {
        guard context.settings.cluster.name != nil, context.settings.pepper == nil,
            !FileManager.default.fileExists(atPath: context.directory.path + "/pepper")
        else { return }
        context.console.say(
            "This node creates a pepper of its own, so keys of other nodes aren't valid here: give all nodes the same LAUREL_PEPPER."
        )
    }

    /// The same admin key with another digest proves another pepper, so nothing about the pepper needs to be stored.
    ///
    /// Each pepper leaves a record of the key. The oldest valid one counts, so the warning is repeated at every start until
    /// the pepper is back or that record is revoked.
    private static func warnOfChangedPepper(_ context: StartContext, _ records: [KeyRecord], _ digest: KeyDigest) {
        let now = AccessClock.system.now()
        let own = records.first { $0.digest == digest }
        let earlier = records.filter { $0.digest != digest && $0.createdAt < own?.createdAt ?? .distantFuture }
        let valid = earlier.filter { $0.isValid(at: now) }
        guard !valid.isEmpty || (own == nil && !earlier.isEmpty) else { return }
        let source = context.settings.sources["pepper"] ?? "the file \(context.directory.path)/pepper"
        let commands = valid.map { "laurel keys revoke \($0.id.text)" }.joined(separator: "; ")
        context.console.say(
            "The pepper has changed, so API keys and member tokens that were created before are refused. It now comes from "
                + "\(source). Put the earlier setting pepper (LAUREL_PEPPER) or file back, and start again.")
        if !valid.isEmpty {
            context.console.say("To keep the new pepper, create new keys and end this warning with: \(commands)")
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

    /// The CORS rules of the projects' settings.
    var crossOrigin: CrossOrigin {
        CrossOrigin(
            origins: { [directory] in ProjectID($0).map(directory.corsOrigins) ?? [] },
            isKnownOrigin: { [directory] in directory.isKnownOrigin($0) })
    }

    static func store(_ settings: Settings, in data: DataDirectory) async throws -> SQLControlStore {
        do {
            guard let url = settings.controlURL else {
                return try await SQLControlStore.sqlite(path: data.path + "/control.sqlite")
            }
            if url.hasPrefix("sqlite:") {
                return try await SQLControlStore.sqlite(path: String(url.dropFirst("sqlite:".count)))
            }
            return try await SQLControlStore.postgres(try PostgresConfiguration(url: url))
        } catch let error as ControlError {
            throw StartError("the control database can't be opened: \(error.words)")
        } catch let error as PostgresURLError {
            throw StartError("control: \(error)")
        }
    }

    /// Adds the records that make a new node usable. Several nodes may do so at the same time.
    private static func makeDefaults(in store: any ControlStore) async throws {
        let now = AccessClock.system.now()
        let tenant = Tenant(id: Self.tenant, name: "Default", plan: Plan.unlimited.id, createdAt: now)
        let project = Project(id: Self.project, tenant: tenant.id, name: "Default", createdAt: now)
        for var plan in [Plan.free, .studio, .unlimited] where try await store.plan(plan.id) == nil {
            plan.quota.isSoft = true
            try await insert(.plan(plan), plan.id.text, in: store, now)
        }
        if try await store.tenant(tenant.id) == nil {
            try await insert(.tenant(tenant), tenant.id.text, in: store, now)
        }
        if try await store.project(project.id) == nil {
            try await insert(.project(project), project.id.text, in: store, now)
        }
    }

    private static func add(_ key: APIKey, _ digest: KeyDigest, to store: any ControlStore) async throws {
        let now = AccessClock.system.now()
        let record = KeyRecord(
            id: KeyID(random: (0..<10).map { _ in UInt8.random(in: 0...255) }), project: project,
            name: keyName, digest: digest, hint: key.hint, grant: KeyGrant(scopes: .all), createdAt: now)
        try await insert(.key(record), record.id.text, in: store, now)
    }

    private static func insert(
        _ record: ControlRecord, _ target: String, in store: any ControlStore, _ now: Timestamp
    ) async throws {
        let note = AuditNote(
            actor: "laureld", action: "\(record.identity.kind.rawValue).create", target: target,
            tenant: record.identity.kind == .plan ? nil : tenant, detail: "made at the start of a node")
        do throws(ControlError) {
            try await store.commit([.insert(record)], note, at: now)
        } catch {
            // Another node has added it in the meantime.
            guard case .exists = error else { throw error }
        }
    }

    /// The records of the admin key, under any pepper.
    private static func records(like key: APIKey, _ digest: KeyDigest, in store: any ControlStore) async throws
        -> [KeyRecord]
    {
        var found: [KeyRecord] = []
        var last: KeyID?
        while true {
            let page = try await store.keys(of: project, after: last, limit: 1000)
            found += page.filter { $0.digest == digest || ($0.name == keyName && $0.hint == key.hint) }
            guard page.count == 1000 else { return found }
            last = page.last?.id
        }
    }

    private static let keyName = "admin.key"
    private static let tenant = TenantID(unchecked: "default")
    private static let project = ProjectID(unchecked: "default")
}

extension ControlError {
    /// The database's message on one line.
    var words: String {
        switch self {
        case .exists(let words), .notFound(let words), .conflict(let words), .unavailable(let words),
            .failed(let words):
            words.split(whereSeparator: \.isWhitespace).joined(separator: " ")
        }
    }
}
