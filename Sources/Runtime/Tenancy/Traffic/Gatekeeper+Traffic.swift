package import Admission
package import ControlPlane
internal import Leaderboards

// Secret keys aren't tracked, so that a studio isn't offered to deny its own servers.
extension Gatekeeper {
    package func traffic(of project: ProjectID) -> TrafficReport {
        directory.project(project)?.state.recent.report ?? TrafficReport()
    }

    package func track(
        requests: Int = 0, scores: Int = 0, bytes: Int = 0, refused: Int = 0, of caller: Caller,
        from address: IPAddress?
    ) {
        guard caller.userName != nil || caller.isPublishable else { return }
        let counts = TrafficReport.Counts(requests: requests, scores: scores, bytes: bytes, refused: refused)
        caller.state.recent.add(counts, player: caller.userName, address: address, at: clock.now())
    }

    /// - Parameter detail: must not contain a client's text
    package func track(refusal code: String, _ detail: String, in project: ProjectID) {
        directory.project(project)?.state.recent.add(
            TrafficReport.Reason(code: code, detail: detail, count: 1, lastAt: clock.now()))
    }

    /// Tracks a request that wasn't admitted. Returns its project, or nil if its credential isn't genuine.
    ///
    /// - Parameter namesPlayer: false if the credential has ended, as after an erasure
    package func track(denied request: AccessRequest, namesPlayer: Bool) -> ProjectID? {
        guard let credential = request.credential,
            let (caller, user) = credential.withBytes({ sender(of: $0, project: request.project) })
        else { return nil }
        if user != nil || caller.isPublishable {
            let player = user.map { knownAccount($0, in: caller.project)?.user ?? $0 }
            caller.state.recent.add(
                TrafficReport.Counts(requests: 1, refused: 1), player: namesPlayer ? player : nil,
                address: request.address, at: clock.now())
        }
        return caller.project
    }

    /// Ignores every reason to refuse a genuine credential. The caller of a session token is its key.
    private func sender(of text: UnsafeRawBufferPointer, project: String?) -> (Caller, user: [UInt8]?)? {
        if SessionPass.Kind.token.marks(text) {
            return sessionSigner.open(text, as: .token) { pass in
                KeyDigest(bytes: pass.realm).flatMap(directory.key).map { ($0.caller, Array(pass.user)) }
            }
        }
        guard PlayerToken.looksLikeOne(text) else { return storedKey(text).map { ($0.caller, nil) } }
        let caller =
            players.known(PlayerCache.Key(digest: pepper.digest(of: text), project: project))?.caller
            ?? project.withOptionalBytes {
                verifyInPlace(AccessBytes(credential: text, project: $0, leaderboard: nil), nil, clock.now())?.0
            }
        return caller.map { ($0, $0.userName) }
    }
}
