import Admission
package import ControlPlane
import Leaderboards
package import Tenancy
package import UseCases

/// Recently refused origins and tokens, newest first.
package struct RefusalReport: Sendable {
    package var refusals: [AccessRefusal] = []
    /// Of requests that named no project. They may be any tenant's, so only the operator sees them.
    package var unattributed: [AccessRefusal] = []
    /// False if a node didn't respond.
    package var isComplete = true

    package init() {}
}

extension Administration {
    package func refusals(of id: ProjectID, _ call: AdminCall) async throws -> RefusalReport {
        let allowed = Set(try await project(id, call).settings.corsOrigins)
        func isOpen(_ refusal: AccessRefusal) -> Bool {
            guard refusal.kind == .origin else { return true }
            return Origin.problem(with: refusal.text) == nil
                && !OriginPatterns.allow(refusal.text) { allowed.contains($0) }
        }
        var report = await hooks.refusals(id)
        report.refusals = AccessRefusal.merge(report.refusals.filter(isOpen))
        report.unattributed =
            call.administrator == .operator ? AccessRefusal.merge(report.unattributed.filter(isOpen)) : []
        return report
    }
}
