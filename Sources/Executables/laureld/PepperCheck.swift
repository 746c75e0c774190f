import ControlDatabase
import ControlPlane
import Leaderboards
import NodeSettings
import NodeStorage
import Tenancy

/// Warns of a pepper that is wrong or at risk. The node starts anyway: new keys are the only remedy for a lost pepper.
struct PepperCheck {
    private let context: StartContext
    private let isGenerated: Bool

    /// Call it before the pepper is read, which may generate one.
    init(_ context: StartContext) {
        let settings = context.settings
        self.context = context
        isGenerated = settings.pepper == nil && !DataDirectory.hasPepper(at: context.directory.path)
        if isGenerated, settings.cluster.name != nil {
            context.console.say(
                "This node is generating its own pepper, so keys of other nodes aren't valid here: give all nodes the same LAUREL_PEPPER."
            )
        }
        if settings.pepper == nil, settings.backup.location != nil, settings.backup.key == nil {
            context.console.say(
                "The backup isn't encrypted, so it leaves out the pepper, without which no API key works after a restore. "
                    + "Keep a copy of \(context.directory.path)/pepper off this disk, or set backup-key.")
        }
    }

    /// Warns at every start, until the original pepper is back or the keys from before this one are revoked.
    ///
    /// - Parameter records: of the admin key, one for each pepper that it was used with
    func compare(_ pepper: KeyPepper, with store: SQLControlStore, adminKey digest: KeyDigest, _ records: [KeyRecord])
        async throws
    {
        let now = AccessClock.system.now()
        let own = records.first { $0.digest == digest }
        let earlier = records.filter { $0.digest != digest && $0.createdAt < own?.createdAt ?? .distantFuture }
        let valid = earlier.filter { $0.isValid(at: now) }
        let hasChanged = !valid.isEmpty || (own == nil && !earlier.isEmpty)
        guard let count = try await store.register(pepper, isKnownToBeNew: isGenerated || hasChanged, at: now),
            count > 0 || hasChanged
        else { return }
        let source = context.settings.sources["pepper"] ?? "the file \(context.directory.path)/pepper"
        context.console.say(
            "The pepper has changed, so API keys and member tokens that were created before are refused. It now comes from "
                + "\(source). Put the earlier setting pepper (LAUREL_PEPPER) or file back, and start again.")
        let commands = valid.map { "laurel keys revoke \($0.id.text)" }.joined(separator: "; ")
        context.console.say(
            "To keep the new pepper, create new keys and tokens, and revoke the older ones (\(count))"
                + (valid.isEmpty ? "." : ", beginning with: \(commands)"))
    }
}
