import ControlPlane
import Cryptography
import Formats
import Leaderboards
import Tenancy
import UseCases

/// A TOTP secret that isn't in force until its first code is entered.
package struct SecondFactorSetup: Sendable {
    package let secret: String
    /// The content of the QR code.
    package let uri: String
    /// The secret for the form's hidden field. Valid for an hour, in this session only.
    package let sealed: String
}

extension Accounts {
    /// - Parameter sealed: of a refused form, to keep the secret that was already scanned
    package func newSecondFactor(for session: AccountSession, resuming sealed: String? = nil) -> SecondFactorSetup {
        let secret =
            sealed.flatMap { seal.token(in: $0, for: session.id.text, at: now.milliseconds) }
            ?? TOTP.text(random: administration.random(32))
        let label = session.account.email.map {
            $0.isLetter || $0.isNumber || $0 == "." ? "\($0)" : "%" + Array($0.utf8).hexadecimal
        }
        return SecondFactorSetup(
            secret: secret, uri: "otpauth://totp/Laurel:\(label.joined())?secret=\(secret)&issuer=Laurel",
            sealed: seal.seal(secret, for: session.id.text, until: now.advanced(by: .seconds(3600)).milliseconds))
    }

    /// Ends the account's other sessions, and returns its recovery codes.
    package func enableSecondFactor(_ sealed: String, code: String, password: String, _ session: AccountSession)
        async throws -> [String]
    {
        try await reauthenticate(session, password: password)
        guard let secret = seal.token(in: sealed, for: session.id.text, at: now.milliseconds) else {
            throw AdminProblem(.forbidden, "The setup has expired. Scan the new QR code.")
        }
        guard try await redeem(code, secret: secret) else { throw AdminProblem(invalid: "code", Self.wrongCode.detail) }
        var account = session.account
        account.secondFactor = seal.seal(secret, for: account.id.text, until: .max)
        let codes = replaceRecoveryCodes(of: &account)
        try await commit(
            [.save(account)] + account.revocations(except: session.id), note("account.enable-totp", by: session))
        await notify(account, "Two-factor authentication was turned on.")
        return codes
    }

    package func disableSecondFactor(password: String, _ session: AccountSession) async throws {
        try await reauthenticate(session, password: password)
        var account = session.account
        guard account.hasSecondFactor else { return }
        account.removeSecondFactor()
        try await commit([.save(account)], note("account.disable-totp", by: session))
        await notify(account, "Two-factor authentication was turned off.")
    }

    package func renewRecoveryCodes(password: String, _ session: AccountSession) async throws -> [String] {
        try await reauthenticate(session, password: password)
        var account = session.account
        guard account.hasSecondFactor else {
            throw AdminProblem(.notPossible, "Turn on two-factor authentication first.")
        }
        let codes = replaceRecoveryCodes(of: &account)
        try await commit([.save(account)], note("account.renew-codes", by: session))
        await notify(account, "New recovery codes were generated. Your old codes no longer work.")
        return codes
    }

    /// Takes a one-time code or a recovery code, and returns the session's cookie.
    package func completeSignIn(challenge: String, code: String, from visitor: Visitor) async throws -> String {
        guard let ticket = try await ticket(challenge, of: .challenge),
            var account = try await account(.email(ticket.email)),
            let sealed = account.secondFactor
        else { throw AdminProblem(.invalidToken, "The sign-in has expired. Start again.") }
        let invitation = try await pendingInvitation(ofChallenge: challenge)
        // Recovery codes are too long to guess, so they also work during a lockout.
        let sent = account.digest(ofRecoveryCode: code)
        if let index = account.recoveryCodes.firstIndex(where: { MAC.secret($0, matches: sent) }) {
            account.recoveryCodes.remove(at: index)
            // Joining saves the account itself.
            let writes: [AccountWrite] = [.consume(ticket.id)] + (invitation == nil ? [.save(account)] : [])
            let cookie = try await finishSignIn(account, accepting: invitation, from: visitor, with: writes)
            await notify(account, "A recovery code was used to sign in. You have \(account.recoveryCodes.count) left.")
            return cookie
        }
        guard let secret = seal.token(in: sealed, for: account.id.text, at: now.milliseconds) else {
            throw AdminProblem(
                .forbidden, "Your app's codes can't be checked, as the server's key has changed. Use a recovery code.")
        }
        try await check(code, secret: secret, of: account, from: visitor)
        return try await finishSignIn(account, accepting: invitation, from: visitor, with: [.consume(ticket.id)])
    }

    private func check(_ code: String, secret: String, of account: UserAccount, from visitor: Visitor) async throws {
        let limits = [limit("code \(secret)", to: 10, minutes: 15), limit("code \(secret)", to: 30, minutes: 24 * 60)]
        do {
            let isCorrect = try await guess("one-time code", of: account, from: visitor, within: limits) {
                try await redeem(code, secret: secret)
            }
            guard isCorrect else { throw Self.wrongCode }
        } catch var problem as AdminProblem where problem.code == .tooManyAttempts {
            await notify(
                account, "Someone tried to sign in with your password but entered too many wrong verification codes.",
                idempotencyKey: "lockout \(now.milliseconds / 86_400_000)")
            problem.detail += " A recovery code still works."
            throw problem
        }
    }

    private static var wrongCode: AdminProblem {
        AdminProblem(.forbidden, "The code is incorrect or was already used.")
    }

    private var seal: TokenSeal {
        TokenSeal(
            secrets: administration.pepper.storedDigests(of: "second factors").map(\.bytes),
            random: administration.random)
    }

    /// Accepts each code once, across all nodes.
    private func redeem(_ code: String, secret: String) async throws -> Bool {
        let totp = TOTP(secret: secret, hasher: hooks.hasher)
        guard let step = totp.step(of: code.filter { !$0.isWhitespace }, at: now.byMachineClock) else { return false }
        return try await retryTime(afterCharging: [limit("step \(step) \(secret)", to: 1, minutes: 5)]) == nil
    }

    /// Ten codes of 120 bits.
    private func replaceRecoveryCodes(of account: inout UserAccount) -> [String] {
        let codes = (0..<10).map { _ in
            (0..<4).map { _ in TOTP.text(random: administration.random(6)).lowercased() }.joined(separator: "-")
        }
        account.recoveryCodes = codes.map(account.digest(ofRecoveryCode:))
        return codes
    }
}

extension UserAccount {
    mutating func removeSecondFactor() {
        secondFactor = nil
        recoveryCodes = []
    }

    /// Without the pepper, so that the codes survive its loss.
    fileprivate func digest(ofRecoveryCode code: String) -> String {
        let plain = code.lowercased().filter { $0 != "-" && !$0.isWhitespace }
        return SHA256.digest(of: "\(id) \(plain)".utf8).bytes.hexadecimal
    }
}
