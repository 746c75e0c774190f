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

    init(
        _ action: String, _ record: Record, of tenant: TenantID?, writes: [ControlWrite], detail: String = ""
    ) {
        self.writes = writes
        self.action = action
        target = record.idText
        self.tenant = tenant
        self.detail = Change.bounded(detail)
        self.record = record
    }

    /// The record is already as requested.
    static func none(_ record: Record) -> Change {
        Change("", record, of: nil, writes: [])
    }

    private static func bounded(_ detail: String) -> String {
        detail.count <= 1000 ? detail : detail.prefix(999) + "…"
    }
}

/// A record with a version, against lost updates: only a caller who has seen its last version may replace it.
package protocol Versioned: Sendable {
    var version: Int64 { get set }
    var idText: String { get }
}

extension Tenant: Versioned { package var idText: String { id.text } }
extension Project: Versioned { package var idText: String { id.text } }
extension Member: Versioned { package var idText: String { id.text } }
extension KeyRecord: Versioned { package var idText: String { id.text } }
extension TokenRecord: Versioned { package var idText: String { id.text } }
extension Plan: Versioned { package var idText: String { id.text } }

extension Versioned {
    /// Throws if the caller has seen another version.
    func check(_ version: Int64?) throws(AdminProblem) {
        guard let version, version != self.version else { return }
        throw AdminProblem(.preconditionFailed, "The current version is \(self.version), not \(version).")
    }
}
