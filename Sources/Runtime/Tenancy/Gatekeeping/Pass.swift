package import Admission
internal import ControlPlane
internal import Leaderboards

/// The access of a long connection after its authentication. It lasts until the key is revoked or expires.
///
/// A check compares two words, unless the directory has changed.
package struct Pass: Sendable {
    package let caller: Caller
    fileprivate let address: IPAddress?
    fileprivate let key: KeyAccess
    fileprivate let generation: UInt64

    fileprivate init(_ key: KeyAccess, _ address: IPAddress?, _ generation: UInt64) {
        self.key = key
        self.address = address
        self.generation = generation
        caller = key.caller
    }

    fileprivate var subjects: Subjects { Subjects(project: key.project, key: key, user: nil, address: address) }
}

extension Gatekeeper {
    /// Authenticates a connection. It needs a secret key: neither a publishable one nor a player's token.
    package func open(_ credential: String, from address: IPAddress?) -> Result<Pass, Denial> {
        guard credential.utf8.count == APIKey.byteCount else { return .failure(.invalidCredential) }
        let generation = directory.generation
        let now = clock.now()
        return credential.withBytes { key($0, at: now) }.flatMap { key in
            guard !key.caller.isPublishable else { return .failure(.invalidCredential) }
            guard key.project.addresses.admit(address) else { return .failure(.addressDenied) }
            key.use.note(now)
            return .success(Pass(key, address, generation))
        }
    }

    /// Why the pass is no longer valid; nil if it is.
    package func check(_ pass: inout Pass) -> Denial? {
        let now = clock.now()
        let generation = directory.generation
        if generation != pass.generation {
            switch key(pass.key.record.digest, at: now) {
            case .failure(let denial): return denial
            case .success(let key):
                guard key.project.addresses.admit(pass.address) else { return .addressDenied }
                pass = Pass(key, pass.address, generation)
            }
        } else if !pass.key.isValid(at: now) {
            return .invalidCredential
        }
        pass.key.use.note(now)
        return nil
    }

    /// Charges up to `count` commands to the limits. Nil, without a charge, if that needs `acquire`.
    package func chargeAtOnce(_ pass: Pass, upTo count: Int) -> CommandCharge? {
        let subjects = pass.subjects
        return charge(subjects, upTo: count, needsCredit: true).map { record($0, subjects) }
    }

    /// Charges up to `count` commands, and waits for other nodes if necessary.
    package func acquire(_ pass: Pass, upTo count: Int) async -> CommandCharge {
        record(await acquire(pass.subjects, upTo: count), pass.subjects)
    }

    /// Charges up to `count` commands that have already run, by what this node knows.
    package func charge(_ pass: Pass, upTo count: Int) -> CommandCharge {
        let subjects = pass.subjects
        return record(charge(subjects, upTo: count, needsCredit: false) ?? (count, nil), subjects)
    }

    /// Counts those of the allowed commands that only read.
    package func note(reads count: Int, of pass: Pass) { pass.key.project.state.served.count(reads: count) }

    /// Applies the monthly limit, and counts the usage.
    private func record(_ charged: CommandCharge, _ subjects: Subjects) -> CommandCharge {
        var outcome = charged
        if subjects.project.requestsPerMonth != nil, charged.count > 0,
            let refusal = countInMonth(subjects.project, charged.count, clock.now())
        {
            outcome = (0, refusal)
        }
        // Only one of the refused commands is counted: the client gets the error and sends the others again.
        let refused = outcome.denial == nil ? 0 : 1
        subjects.count(outcome.count + refused, refused: refused)
        if outcome.count > 0 {
            subjects.serve(outcome.count)
            drainPool(of: subjects.project, by: outcome.count)
        }
        return outcome
    }
}
