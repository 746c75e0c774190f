import ControlDatabase
import ControlPlane
import Jobs
import Leaderboards
import Logging
import NodeSettings
import NodeStorage
import ServiceLifecycle
import Telemetry
import Tenancy

/// Reports a pepper that is wrong or at risk. The node starts anyway: new keys are the only remedy for a lost pepper.
struct PepperCheck: Sendable {
    let pepper: KeyPepper
    private let context: StartContext
    private let isGenerated: Bool

    private static let subject = "the pepper"

    /// Reads the pepper, or generates one.
    init(_ context: StartContext) throws {
        let settings = context.settings
        self.context = context
        isGenerated = settings.pepper == nil && !DataDirectory.hasPepper(at: context.directory.path)
        pepper = try context.directory.pepper(settings)
        if isGenerated, settings.cluster.name != nil {
            context.logger.raise(
                .warning(
                    .configuration, "This node is generating its own pepper, so keys of other nodes aren't valid here.",
                    advice: "Give all nodes the same LAUREL_PEPPER."))
        }
        if settings.pepper == nil, settings.backup.location != nil, settings.backup.key == nil {
            context.logger.raise(
                .warning(
                    .configuration,
                    "The backup isn't encrypted, so it leaves out the pepper, without which no API key works after a restore.",
                    advice: "Keep a copy of \(context.directory.path)/pepper off this disk, or set backup-key."))
        }
    }

    /// Raises a fault that lasts until the original pepper is back or the keys from before this one are revoked.
    ///
    /// - Parameter records: of the admin key, one for each pepper that it was used with
    /// - Returns: whether it has
    @discardableResult
    func compare(with store: SQLControlStore, adminKey key: APIKey, _ records: [KeyRecord]) async throws -> Bool {
        let (now, digests) = (AccessClock.system.now(), pepper.storedDigests(of: key.text))
        let own = records.first { digests.contains($0.digest) }
        let earlier = records.filter { !digests.contains($0.digest) && $0.createdAt < own?.createdAt ?? .distantFuture }
        let valid = earlier.filter { $0.isValid(at: now) }
        let hasChanged = !valid.isEmpty || (own == nil && !earlier.isEmpty)
        guard let count = try await store.register(pepper, isKnownToBeNew: isGenerated || hasChanged, at: now),
            count > 0 || hasChanged
        else {
            RaisedFaults.clear(Self.subject)
            return false
        }
        let source = context.settings.sources["pepper"] ?? "the file \(context.directory.path)/pepper"
        let commands = valid.map { "laurel keys revoke \($0.id.text)" }.joined(separator: "; ")
        let fault = Fault(
            .configuration,
            "The pepper has changed, so API keys and member tokens that were created before are refused. It now comes from \(source).",
            advice:
                "Put the earlier setting pepper (LAUREL_PEPPER) or file back, or add it to pepper-retired, and start again. "
                + "If it is lost, create new keys and tokens, and revoke the older ones (\(count))"
                + (valid.isEmpty ? "." : ", beginning with: \(commands)"))
        context.logger.raise(fault, of: Self.subject)
        return true
    }

    /// Ends the fault once the operator has revoked the keys.
    func job(with store: SQLControlStore, adminKey key: APIKey) -> any Service {
        PeriodicJob("checking the pepper", every: .seconds(5), state: true, logger: context.logger) { isRaised in
            guard isRaised else { return }
            let records = try await DefaultRecords.records(like: key, pepper, in: store)
            isRaised = try await compare(with: store, adminKey: key, records)
        }
    }
}
