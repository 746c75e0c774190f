package import Admission
import ControlPlane
import Foundation
package import NodeCalls
import ShardModel
package import Tenancy

/// How a device says who its player is.
package enum SignInProof: Sendable {
    case newGuest
    case deviceSecret(String)
    case transferCode(String)
    case login(LoginProof)
}

package struct PlayerSession: Sendable {
    package let user: String
    package let name: String?
    package let token: String
    package let tokenSeconds: Int
    /// Nil for a renewal.
    package let deviceSecret: String?
}

package enum SessionError: Error {
    case guestsDisabled, invalidDeviceSecret, invalidTransferCode, accountInUse, notAGuest
    /// With the reason.
    case loginRefused(String)
}

/// Signs players in, links their logins and moves them to other devices.
///
/// Throws `SessionError`, `Denial` and `ServiceError`.
package struct PlayerSessions: Sendable {
    private let roster: AccountRoster
    private let gatekeeper: Gatekeeper
    private let caller: Caller
    private let address: IPAddress?

    package init(service: any LeaderboardService, gatekeeper: Gatekeeper, caller: Caller, address: IPAddress?) {
        roster = AccountRoster(service: service, gatekeeper: gatekeeper, project: caller.project)
        self.gatekeeper = gatekeeper
        self.caller = caller
        self.address = address
    }

    /// - Parameter publishableKey: the caller's credential
    package func signIn(_ proof: SignInProof, publishableKey: String) async throws -> PlayerSession {
        // Derived and then stored, so that guests survive the loss of either the pepper or the roster.
        let signingKey = try await roster.service.signingKey(
            of: caller.project.text, proposing: gatekeeper.secret(for: "device secrets of \(caller.project.text)"))
        var login: String?
        let state = try await identify(proof, signingKey, login: &login)
        let user = String(decoding: state.user, as: UTF8.self)
        let seconds = gatekeeper.sessionSettings(of: caller.project).tokenSeconds
        var deviceSecret: String? = gatekeeper.deviceSecret(
            for: user, generation: state.generation, signingKey: signingKey, login: login)
        if case .deviceSecret = proof { deviceSecret = nil }
        let token = gatekeeper.sessionToken(
            for: user, generation: state.generation, publishableKey: publishableKey, seconds: seconds)
        return PlayerSession(
            user: user, name: state.name, token: token, tokenSeconds: seconds, deviceSecret: deviceSecret)
    }

    /// Links a login to the calling guest, and returns its id. Repeating it changes nothing.
    package func link(_ proof: LoginProof) async throws -> String {
        try await gatekeeper.charge(.link, by: caller, from: address)
        let login = try await verify(proof)
        let state = try await changeOwnAccount(.link, Array(login.utf8))
        guard state.user == caller.userName else { throw SessionError.accountInUse }
        roster.remember(state, for: login)
        return login
    }

    package func offerTransfer() async throws -> (code: String, seconds: Int) {
        try await gatekeeper.charge(.offerTransfer, by: caller, from: address)
        let code = TransferCode()
        _ = try await changeOwnAccount(.offerTransfer, code.digest(by: gatekeeper))
        return (code.text, AccountRequest.transferSeconds)
    }

    /// The caller as the player whom their token stands for. Throws if they were erased after they signed in.
    package func resolveCaller(isReading: Bool, names: NameDirectory) async throws -> Caller {
        if let known = gatekeeper.resolved(caller, isReading: isReading) { return known }
        guard let id = caller.user else { return caller }
        if let generation = caller.sessionGeneration {
            guard try await roster.state(of: id, at: generation) != nil else { throw Denial.invalidCredential }
            return caller
        }
        guard isReading else {
            let state = try await roster.register(login: id)
            return caller.acting(as: String(decoding: state.user, as: UTF8.self))
        }
        // Rankings don't wait for an unreachable roster: they are then read from the login's own point of view.
        let state: AccountState? = await names.attempt(in: caller.project.text) { [roster] in
            try? await roster.state(of: id)
        }
        return state.map { caller.acting(as: String(decoding: $0.user, as: UTF8.self)) } ?? caller
    }

    /// - Parameter proven: set to the login's id if the proof is one
    private func identify(_ proof: SignInProof, _ signingKey: [UInt8], login proven: inout String?) async throws
        -> AccountState
    {
        switch proof {
        case .newGuest:
            guard gatekeeper.sessionSettings(of: caller.project).allowsGuests else { throw SessionError.guestsDisabled }
            try await gatekeeper.charge(.newGuest, by: caller, from: address)
            return AccountState(user: Array(LoginNamespace.guest.user(UUID().uuidString.lowercased()).utf8))
        case .deviceSecret(let secret):
            guard let holder = gatekeeper.holder(ofDeviceSecret: secret, signingKey: signingKey),
                let state = try await roster.state(of: holder.user, at: holder.generation)
            else { throw SessionError.invalidDeviceSecret }
            if let login = holder.login {
                let present = try await roster.state(of: login)
                guard present.user == state.user, gatekeeper.isAccount(login, in: caller.project) else {
                    throw SessionError.loginRefused("The account was unlinked, or the project no longer accepts it.")
                }
            }
            if holder.isExpired {
                throw SessionError.loginRefused(
                    "The login is over \(Gatekeeper.loginSecretDays) days old. Log in again.")
            }
            return state
        case .transferCode(let text):
            try await gatekeeper.charge(.redeemTransfer, by: caller, from: address)
            guard let code = TransferCode(typed: text) else { throw SessionError.invalidTransferCode }
            let request = AccountRequest(.redeemTransfer, code.digest(by: gatekeeper), in: caller.project.text)
            return try await apply(request, ifUnknown: SessionError.invalidTransferCode)
        case .login(let proof):
            let login = try await verify(proof)
            proven = login
            return try await roster.register(login: login)
        }
    }

    private func verify(_ proof: LoginProof) async throws -> String {
        switch await gatekeeper.verify(proof, for: caller.project, from: address) {
        case .failure(.refused(let reason)): throw SessionError.loginRefused(reason)
        case .failure(.denied(let denial)): throw denial
        case .success(let login): return login
        }
    }

    private func changeOwnAccount(_ action: AccountRequest.Action, _ subject: [UInt8]) async throws -> AccountState {
        guard let user = caller.user, LoginNamespace.guest.contains(user), let generation = caller.sessionGeneration
        else { throw SessionError.notAGuest }
        let request = AccountRequest(
            action, subject, in: caller.project.text, guest: Array(user.utf8), generation: generation)
        return try await apply(request, ifUnknown: Denial.invalidCredential)
    }

    private func apply(_ request: AccountRequest, ifUnknown failure: any Error) async throws -> AccountState {
        do throws(ServiceError) {
            return try await roster.service.apply(request).value
        } catch {
            if error == .refused(.unknownUser) { throw failure }
            throw error
        }
    }
}
