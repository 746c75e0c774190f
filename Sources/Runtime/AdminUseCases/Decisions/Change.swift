import ControlPlane
import Formats
import UseCases

/// A change that was decided but not yet written.
struct Change<Record: Versioned> {
    /// Empty if there is nothing to change.
    var writes: [ControlWrite]
    var action: String
    var target: String
    var tenant: TenantID?
    /// The old and the new values, for people. Never a secret.
    var detail: String
    /// The record after the change, except for its version.
    var record: Record

    /// - Parameter writes: nil to replace only the record
    init(_ action: String, _ record: Record, of tenant: TenantID?, writes: [ControlWrite]? = nil, detail: String = "") {
        self.writes = writes ?? [.replace(record.controlRecord)]
        self.action = action
        target = record.idText
        self.tenant = tenant
        self.detail = detail.count <= 1000 ? detail : detail.prefix(999) + "…"
        self.record = record
    }

    /// The record is already as requested.
    static func none(_ record: Record) -> Change {
        Change("", record, of: nil, writes: [])
    }
}

extension Versioned {
    /// No change if `edit` leaves the record as it is.
    func changed(_ action: String, of tenant: TenantID, detail: String = "", _ edit: (inout Self) -> Void) -> Change<
        Self
    > {
        var record = self
        edit(&record)
        return record == self ? .none(self) : Change(action, record, of: tenant, detail: detail)
    }

    /// Throws if the caller has seen another version.
    func check(_ version: Int64?) throws(AdminProblem) {
        guard let version, version != self.version else { return }
        throw AdminProblem(.preconditionFailed, "The current version is \(self.version), not \(version).")
    }
}
