package import Admission
internal import ControlPlane
internal import Leaderboards
internal import Synchronization

extension Gatekeeper {
    /// Why a submit is denied, if the project requires signatures: the signature is missing, invalid or was used
    /// before. Nil if the submit is accepted.
    ///
    /// This process remembers nonces while it runs. The shard remembers them for longer, as the request key of the
    /// submit (`requestKey`). That isn't possible for a submit with its own request key, so one that was signed before
    /// this process started is denied: the previous process may have accepted it already.
    ///
    /// - Parameter hasKey: whether the submit has its own request key
    package func checkSignature(
        _ header: String?, of body: UnsafeRawBufferPointer, from caller: Caller, at address: IPAddress? = nil,
        hasKey: Bool = false
    ) -> Denial? {
        guard caller.mustSign else { return nil }
        guard let project = directory.project(caller.project), let secret = project.project.settings.submitSecret else {
            return nil
        }
        guard let header else { return .invalidSignature("This project requires the header Laurel-Signature.") }
        guard let signature = SubmitSignature(header) else {
            return .invalidSignature("Laurel-Signature has the format t=<seconds>,n=<nonce>,v1=<hexadecimal>.")
        }
        let now = clock.now().byMachineClock
        guard signature.isCurrent(at: now) else {
            return .invalidSignature("Its time differs from the server's clock by more than five minutes.")
        }
        // Only valid signatures are remembered, so that invalid ones can't fill the table.
        guard signature.signs(body, with: secret) else {
            return .invalidSignature("It doesn't match this time, nonce and body.")
        }
        // A start far in the future was read from a clock that has been corrected since.
        let isStartPlausible = start.milliseconds - now.milliseconds <= NonceTable.periodMilliseconds
        if hasKey, isStartPlausible, signature.seconds * 1000 < start.milliseconds {
            return .invalidSignature("It was created before the server started. Sign the request again.")
        }
        switch project.state.nonces.withLock({ $0.enter(signature.mark, from: address, at: now) }) {
        case .new: return nil
        case .seen: return .replayedSignature
        case .full: return .unavailable
        }
    }

    /// Frees expired nonces and refreshes the key sets until the service shuts down.
    func maintainCredentials() async {
        await clock.every(players.keySets.configuration.keySetInterval) { [self] in
            let now = clock.now().byMachineClock
            for project in directory.projects { project.state.nonces.withLock { $0.expire(at: now) } }
            await players.keySets.fetchAgain()
        }
    }

    /// The request key that makes a shard remember a signed submit; nil if the project doesn't require signatures.
    /// Precondition: `checkSignature` has accepted the submit.
    package func requestKey(ofSignature header: String?, from caller: Caller) -> String? {
        guard caller.mustSign, let header else { return nil }
        return SubmitSignature(header)?.mark.requestKey
    }
}
