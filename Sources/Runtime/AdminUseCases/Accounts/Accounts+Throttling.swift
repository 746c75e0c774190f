import Admission
import ControlPlane
import Formats
import Leaderboards
import Logging
import UseCases

/// The client of a request.
package struct Visitor: Sendable {
    let address: String
    let userAgent: String

    /// - Parameter address: an IP address without a port
    package init(address: String, userAgent: String) {
        self.address = address
        self.userAgent = String(
            decoding: userAgent.utf8.filter { (0x20...0x7E).contains($0) }.prefix(300), as: UTF8.self)
    }

    /// An IPv6 client controls a whole /64.
    var network: String { IPAddress(address)?.limited.description ?? address }
}

extension Accounts {
    func limit(_ subject: String, to count: Int, minutes: Int) -> AttemptLimit {
        AttemptLimit(key: digest(of: "limit \(minutes) \(subject)"), count: count, window: .seconds(minutes * 60))
    }

    func charge(_ limits: [AttemptLimit]) async throws {
        guard let end = try await retryTime(afterCharging: limits) else { return }
        let seconds = max(1, Int(end.milliseconds - now.milliseconds + 999) / 1000)
        let minutes = (seconds + 59) / 60
        let delay = minutes == 1 ? "a minute" : minutes > 120 ? "\((minutes + 59) / 60) hours" : "\(minutes) minutes"
        throw AdminProblem(.tooManyAttempts, "Too many attempts. Try again in \(delay).", retryAfter: seconds)
    }

    func retryTime(afterCharging limits: [AttemptLimit]) async throws -> Timestamp? {
        try await administration.reading { try await hooks.store.charge(limits, at: now) }
    }

    /// Accepts a member's sign-in link once, across all nodes. The link itself expires sooner than this record.
    package func redeem(signInLink code: String) async throws -> Bool {
        try await retryTime(afterCharging: [limit("link \(code)", to: 1, minutes: 15)]) == nil
    }

    /// Limits the mail that strangers can cause, whether or not the address has an account.
    func chargeMail(_ kind: Ticket.Kind, to email: String, from visitor: Visitor) async throws {
        try await charge([
            limit("mail from \(visitor.network)", to: 30, minutes: 60),
            limit("\(kind.rawValue) to \(email)", to: 5, minutes: 60),
        ])
    }

    /// Pads work that is done only for known addresses, so that neither its duration nor its failure reveals them.
    func concealingDuration(_ work: () async throws -> Void) async throws {
        let deadline = ContinuousClock.now + .milliseconds(250)
        do { try await work() } catch let problem as AdminProblem {
            administration.hooks.logger.warning("a requested link isn't mailed: \(problem.detail)")
        }
        try await ContinuousClock().sleep(until: deadline)
    }

    /// Clients take turns at the hasher.
    func withHasher<Value>(for visitor: Visitor, _ work: (any CredentialHasher) async throws -> Value) async throws
        -> Value
    {
        let site = IPAddress(visitor.address)?.site.description ?? visitor.address
        let isAdmitted: Bool = await withCheckedContinuation { continuation in
            hooks.hashTurns.enter(site) { continuation.resume(returning: $0) }
        }
        guard isAdmitted else { throw ControlError.unavailable("Too many people are signing in") }
        defer { hooks.hashTurns.leave(site) }
        return try await work(hooks.hasher)
    }

    /// Checks a guess. It is charged first and refunded if correct, so parallel guesses can't exceed the limits.
    func guess(
        _ what: String, of account: UserAccount?, from visitor: Visitor, within limits: [AttemptLimit],
        isCorrect: () async throws -> Bool
    ) async throws -> Bool {
        // Never refunded, since a correct guess takes as much work.
        try await charge(limits + [limit("guess from \(visitor.network)", to: 300, minutes: 5)])
        guard try await administration.reading(isCorrect) else {
            administration.hooks.logger.notice(
                "wrong \(what)",
                metadata: ["account": "\(account?.id.text ?? "unknown")", "address": "\(visitor.address)"])
            return false
        }
        try await administration.reading { try await hooks.store.refund(limits) }
        return true
    }
}
