package import ControlPlane

// Checks for long-lived connections.
extension Gatekeeper {
    /// How many streams a project may have open; nil for any number.
    package func streamCountMax(of project: ProjectID) -> Int64? { directory.quota(of: project)?.streams }

    /// Whether somebody who was admitted once may go on. Nothing is counted for that.
    package func stillAdmits(_ request: AccessRequest) -> Bool {
        // A player's token can't be taken back before it ends.
        guard let credential = request.credential, !PlayerToken.looksLikeOne(credential) else { return true }
        switch key(pepper.digest(of: credential), at: clock.now()) {
        case .success(let key):
            return key.caller.scopes.isSuperset(of: request.scope) && key.project.addresses.admit(request.address)
                && request.leaderboard.map { key.caller.mayUse(leaderboard: $0.utf8) } ?? true
        case .failure(let denial): return denial == .unavailable
        }
    }

    /// 32 bytes that all nodes have, and nobody else, for one purpose.
    package func secret(for purpose: String) -> [UInt8] { pepper.digest(of: purpose).bytes }
}
