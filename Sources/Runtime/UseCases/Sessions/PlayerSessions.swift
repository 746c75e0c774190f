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
    package let device: String
    /// Nil for a renewal, unless the key was rotated.
    package let deviceSecret: String?
}

package enum SessionError: Error {
    case guestsDisabled, invalidDeviceSecret, invalidTransferCode, accountInUse, notAGuest, unknownDevice
    /// Neither a guest nor a login that has signed in, or erased.
    case unknownPlayer
    case unknownSource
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
        do { return try await signIn(proof, publishableKey, in: roster.forPlay) } catch let error as SessionError {
            // A device discards a refused secret, and a mirror may lack its key or link. So only the home refuses one.
            guard case .deviceSecret = proof, roster.service.otherRegions != nil else { throw error }
            return try await signIn(proof, publishableKey, in: roster)
        }
    }

    private func signIn(_ proof: SignInProof, _ publishableKey: String, in roster: AccountRoster) async throws
        -> PlayerSession
    {
        let (service, project) = (roster.service, caller.project)
        let keys = try await service.deviceKeys(of: project.text, proposing: gatekeeper.deviceKey(of: project))
        guard let current = keys.last else { throw Denial.unavailable }
        let (state, proposed, key) = try await identify(proof, keys, in: roster)
        let hasSource = if case .newGuest = proof { false } else { try await roster.requireUnblocked(state.user) }
        // The first renewal after an outage stores the source and the device.
        let isWritable = !roster.usesMirror
        if isWritable, !hasSource, LoginNamespace.guest.contains(proposed.user) {
            await roster.note(source: address, of: state)
        }
        var secret = proposed
        if isWritable, secret.device != .first || state.generation > 0 {
            secret.device = await roster.list(secret, isNew: key == nil)
        }
        let seconds = gatekeeper.sessionSettings(of: project).tokenSeconds
        let link = secret.login.flatMap {
            $0 == secret.user ? nil : PlayerMark.hash(ofLink: Array($0.utf8), to: state.user)
        }
        let token = gatekeeper.sessionToken(
            for: secret.user, generation: state.generation, device: secret.device,
            link: link, publishableKey: publishableKey, seconds: seconds)
        return PlayerSession(
            user: secret.user, name: state.name, token: token, tokenSeconds: seconds, device: secret.device.text,
            deviceSecret: key?.isOlder(than: current) == false ? nil : secret.text(signedWith: current))
    }

    /// Links a login to the calling guest, and returns its id. Repeating it changes nothing.
    package func link(_ proof: LoginProof) async throws -> String {
        try await gatekeeper.charge(.link, by: caller, from: address)
        let login = try await verify(proof)
        let state = try await changeOwnAccount { guest, generation in
            try await PlayerLinks(roster.service, project: caller.project.text).link(
                Array(login.utf8), to: guest, generation: generation)
        }
        guard state.user == caller.userName else { throw SessionError.accountInUse }
        roster.remember(state, for: login)
        await gatekeeper.refreshRevocations(of: caller.project)
        return login
    }

    package func offerTransfer() async throws -> (code: String, seconds: Int) {
        try await gatekeeper.charge(.offerTransfer, by: caller, from: address)
        let code = TransferCode()
        let state = try await changeOwnAccount { guest, generation in
            let request = AccountRequest(
                .offerTransfer, code.digest(by: gatekeeper), in: caller.project.text, guest: guest,
                generation: generation)
            let sender = caller.sender(at: address)
            return try await roster.service.apply(request, accountGeneration: nil, sender: sender).value
        }
        // A sign-out that came just before the code hasn't ended it.
        if state.signedOut.contains(caller.sessionDevice) { throw Denial.invalidCredential }
        return (code.text, AccountRequest.transferSeconds)
    }

    /// The caller as the player whom their token stands for. Throws if they were erased or signed out since.
    package func resolveCaller(isReading: Bool, names: NameDirectory) async throws -> Caller {
        if let known = gatekeeper.resolved(caller, isReading: isReading) { return known }
        guard let id = caller.user else { return caller }
        let roster = roster.forPlay
        if let generation = caller.sessionGeneration {
            guard try await roster.state(of: id, at: generation, on: caller.sessionDevice) != nil else {
                throw Denial.invalidCredential
            }
            return caller
        }
        guard isReading else {
            let state = try await roster.register(login: id)
            return caller.acting(as: String(decoding: state.user, as: UTF8.self), generation: state.generation)
        }
        // Rankings don't wait for an unreachable roster: they are then read from the login's own point of view.
        let state: AccountState? = await names.attempt(in: caller.project.text) { [roster] in
            try? await roster.state(of: id)
        }
        return state.map { caller.acting(as: String(decoding: $0.user, as: UTF8.self)) } ?? caller
    }

    /// Also returns the key that signed the proof, if it is a secret.
    private func identify(_ proof: SignInProof, _ keys: [DeviceKey], in roster: AccountRoster) async throws
        -> (AccountState, DeviceSecret, DeviceKey?)
    {
        switch proof {
        case .newGuest:
            guard gatekeeper.sessionSettings(of: caller.project).allowsGuests else { throw SessionError.guestsDisabled }
            try await gatekeeper.charge(.newGuest, by: caller, from: address)
            let state = AccountState(user: Array(LoginNamespace.guest.user(UUID().uuidString.lowercased()).utf8))
            return (state, DeviceSecret(for: state, device: .first), nil)
        case .deviceSecret(let secret):
            guard let (holder, key, isExpired) = gatekeeper.open(deviceSecret: secret, of: caller.project, keys: keys),
                let state = try await roster.state(of: holder.user, at: holder.generation, on: holder.device)
            else { throw SessionError.invalidDeviceSecret }
            if let login = holder.login {
                let present = try await roster.state(of: login)
                guard present.user == state.user, gatekeeper.isAccount(login, in: caller.project) else {
                    throw SessionError.loginRefused("The account was unlinked, or the project no longer accepts it.")
                }
            }
            if isExpired {
                throw SessionError.loginRefused(
                    "The login is over \(DeviceSecret.loginDays) days old. Log in again.")
            }
            return (state, DeviceSecret(for: state, login: holder.login, device: holder.device), key)
        case .transferCode(let text):
            try await gatekeeper.charge(.redeemTransfer, by: caller, from: address)
            guard let code = TransferCode(typed: text) else { throw SessionError.invalidTransferCode }
            let state = try await redeem(code)
            return (state, DeviceSecret(for: state, device: gatekeeper.newDevice), nil)
        case .login(let proof):
            let login = try await verify(proof)
            let state = try await roster.register(login: login)
            return (state, DeviceSecret(for: state, login: login, device: gatekeeper.newDevice), nil)
        }
    }

    private func redeem(_ code: TransferCode) async throws -> AccountState {
        for digest in code.digests(by: gatekeeper) {
            do throws(ServiceError) {
                return try await roster.service.apply(AccountRequest(.redeemTransfer, digest, in: caller.project.text))
                    .value
            } catch {
                if error != .refused(.unknownUser) { throw error }
            }
        }
        throw SessionError.invalidTransferCode
    }

    private func verify(_ proof: LoginProof) async throws -> String {
        switch await gatekeeper.verify(proof, for: caller.project, from: address) {
        case .failure(.refused(let reason)): throw SessionError.loginRefused(reason)
        case .failure(.denied(let denial)): throw denial
        case .success(let login): return login
        }
    }

    private func changeOwnAccount(_ change: (_ guest: [UInt8], _ generation: Int) async throws -> AccountState)
        async throws -> AccountState
    {
        guard let user = caller.user, LoginNamespace.guest.contains(user), let generation = caller.sessionGeneration
        else { throw SessionError.notAGuest }
        // Without the cache, since a code or a link would let a signed-out device back in.
        guard try await roster.state(of: user, at: generation, on: caller.sessionDevice) != nil else {
            throw Denial.invalidCredential
        }
        try await roster.requireUnblocked(Array(user.utf8))
        do { return try await change(Array(user.utf8), generation) } catch ServiceError.refused(.unknownUser) {
            throw Denial.invalidCredential
        }
    }
}
