import ControlPlane
package import UseCases

extension Administration {
    /// Accepts that the control database or the history has lost data. Returns the kinds of loss that there were.
    package func acceptDatabaseLosses(_ call: AdminCall) async throws -> [String] {
        try call.administrator.check(.operate, in: nil)
        let note = note(call, "databases.accept-loss", "databases", detail: "")
        return try await changing { try await hooks.acceptDatabaseLosses(note) }
    }
}
