import Admission
import ControlPlane
import Formats
import HTTPTypes
import Logging
import NodeCalls
import ShardModel
import Telemetry
import Tenancy

/// Feeds the project's `TrafficReport`.
extension GatewayResponder {
    /// The short path tracks only its successes.
    func admitAndTrack(_ access: AccessRequest, after handover: Handover?) async throws(Problem) -> (
        Caller, RateFigures?
    ) {
        do {
            let (caller, figures) = try await admit(access, after: handover)
            if case .handled(_, _, .success) = handover { return (caller, figures) }
            gatekeeper.track(requests: 1, of: caller, from: access.address)
            return (caller, figures)
        } catch {
            track(error, denying: access)
            throw error
        }
    }

    func track(_ problem: Problem, denying access: AccessRequest) {
        if problem.isRefusal, let project = gatekeeper.track(denied: access, namesPlayer: problem.code.status != 401) {
            track(problem, in: project)
        }
    }

    func track(_ problem: Problem, of caller: Caller, from address: IPAddress?) {
        guard problem.isRefusal else { return }
        gatekeeper.track(refused: 1, of: caller, from: address)
        track(problem, in: caller.project)
    }

    /// Called when an address has reached a limit. Only a private one counts, since anybody can send the headers.
    func reportUntrustedProxy(_ peer: IPAddress?, _ headers: HTTPFields) {
        guard let peer, !peer.isPublic, !configuration.trustedProxies.contains(peer),
            headers.contains(.forwardedFor) || headers.contains(.forwarded)
        else { return }
        let fault = Fault(
            .configuration, "Players are refused because they share the limits of \(peer), which looks like a proxy.",
            advice: "If it is yours, add its address to trusted-proxies.")
        gatekeeper.logger.raise(fault, of: "an untrusted proxy", for: .seconds(3600))
    }

    /// Tracks each score as counted or refused.
    func track(_ answers: [SubmissionAnswer], to list: Updates, of caller: Caller, from address: IPAddress?) {
        for (_, problem) in list.failures { track(problem, of: caller, from: address) }
        track(answers, to: list.batch, of: caller, from: address)
    }

    func track(_ answers: [SubmissionAnswer], to batch: SubmissionBatch, of caller: Caller, from address: IPAddress?) {
        var (count, bytes) = (0, 0)
        for index in answers.indices {
            guard case .success(let outcome) = answers[index].outcome else { continue }
            if case .refused(let refusal) = outcome.status {
                track(Problem(refusal, of: batch.submissions[index]), of: caller, from: address)
            } else {
                count += 1
                bytes += Int(batch.submissions[index].metadata.count) + Int(batch.submissions[index].attachment.count)
            }
        }
        gatekeeper.track(scores: count, bytes: bytes, of: caller, from: address)
    }

    /// Runs a request for a public page, and turns its refusal into a problem.
    func visiting<Result>(_ body: () async throws -> Result) async throws -> Result {
        do { return try await body() } catch let refusal as VisitRefusal {
            var problem = Problem(Denial.addressDenied)
            if !refusal.isAddressDenied {
                problem = Problem(.rateLimited, "The project's public pages have too many visitors.", retryAfter: 5)
                // Nobody is there to reload an overlay.
                problem.headers[.refresh] = "5"
            }
            track(problem, in: refusal.project)
            throw problem
        }
    }

    /// Only the details of limits are kept, since others may quote the request.
    private func track(_ problem: Problem, in project: ProjectID) {
        let code = problem.code
        let isLimit = code.status == 429 || code == .planLimit || code == .limitReached
        gatekeeper.track(refusal: code.rawValue, isLimit ? problem.detail : code.title + ".", in: project)
    }
}

extension Problem {
    /// Games ask every day for the rank of a player who has none.
    fileprivate var isRefusal: Bool { code.status < 500 && code.status != 404 }
}

extension HTTPField.Name {
    fileprivate static let refresh = Self("Refresh")!
}
