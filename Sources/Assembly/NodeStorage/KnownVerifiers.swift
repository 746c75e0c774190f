package import ControlPlane
import Cryptography
package import Leaderboards

/// The verifiers that a node last knew. If the control database goes back, the others may have been deleted or changed
/// because they can't be trusted.
package struct KnownVerifiers: Codable, Equatable, Sendable {
    /// Another node may have noticed the same loss a little later, and recorded it first.
    private static let tolerance = Duration.seconds(60)

    private var digests: Set<String>
    /// When the node found the database older than what it had read, in milliseconds.
    package var lossNoticedAt: Int64?

    package init(among endpoints: some Sequence<WebhookEndpoint>) {
        digests = Set(endpoints.filter(\.isVerifier).map(Self.digest))
    }

    package mutating func keepOnly(_ others: KnownVerifiers) { digests.formIntersection(others.digests) }

    /// Whether a verifier is certainly none that a loss has brought back.
    ///
    /// A node that didn't notice the loss itself never read the lost changes, so what it knew proves nothing.
    package func vouches(for verifier: WebhookEndpoint, despiteLossAt time: Timestamp) -> Bool {
        let noticedAt = lossNoticedAt.map(Timestamp.init(milliseconds:))
        if verifier.createdAt > max(time, noticedAt ?? time) { return true }
        guard let noticedAt, time <= noticedAt.advanced(by: Self.tolerance) else { return false }
        return digests.contains(Self.digest(of: verifier))
    }

    /// Covers who decides which runs. The secret only lets the verifier recognize Laurel.
    private static func digest(of verifier: WebhookEndpoint) -> String {
        let parts = [verifier.id.text, verifier.url] + (verifier.leaderboards ?? ["*"])
        return SHA256.digest(of: Array(parts.joined(separator: "\n").utf8)).bytes.hexadecimal
    }
}
