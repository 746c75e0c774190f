package import ControlPlane
package import Formats
package import Leaderboards

/// An error as a client of the admin API sees it.
package typealias AdminProblem = ProblemDocument<AdminCode>

extension AdminProblem {
    /// Precondition: there is at least one.
    package init(fields: [DefinitionProblem]) {
        self.init(
            .invalidFields,
            fields.map { $0.field.isEmpty ? $0.message : "\($0.field): \($0.message)" }.joined(separator: " "))
        self.fields = fields
    }

    package init(unknown tenant: TenantID) { self.init(.unknownTenant, "There is no tenant \(tenant).") }

    /// A database's failure, as the client sees it.
    package init(_ error: ControlError, whileChanging: Bool) {
        switch error {
        case .exists(let what): self.init(.exists, "There is already \(what).")
        // The record was there when it was read, so it was removed in between.
        case .notFound(let what), .conflict(let what):
            self.init(.versionConflict, "\(what) was changed at the same time. Read it again, then repeat your change.")
        case .unavailable(let what) where whileChanging:
            self.init(
                .outcomeUnknown, "\(what). Check whether the change was made before you try again.", retryAfter: 1)
        case .unavailable(let what):
            let stop = what.last == "." || what.last == "?" ? "" : "."
            self.init(.unavailable, "\(what)\(stop) Try again.", retryAfter: 1)
        case .failed(let what): self.init(.storeFailed, "\(what). An operator has to look into it.")
        }
    }
}
