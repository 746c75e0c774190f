import Leaderboards
import ShardModel

/// The request key of a submission, after the shard has looked it up.
struct SubmittedKey {
    enum Use {
        case first, retry
        /// Another submission had the key.
        case reuse
    }

    /// The key as the log has it. Valid until the shard looks at another submission.
    var logged: UnsafeRawBufferPointer
    let fingerprint: UInt64
    var use = Use.first
    /// When the key was used before. Meaningless for a first use.
    var usedAt = Timestamp.distantFuture
}

extension IdempotencyKeys {
    /// - Parameter earlier: gets the first outcome if this is a retry
    func requestKey(
        of submission: Submission, in bytes: UnsafeRawBufferPointer, isFromPlayer: Bool, to leaderboard: Leaderboard,
        isChecked: Bool, at now: Timestamp, earlier: inout SubmissionOutcome
    ) throws(Refusal) -> SubmittedKey {
        let (sent, user) = (bytes[submission.requestKey], bytes[submission.user])
        let scoped = isFromPlayer ? digester.scope(sent, of: user) : nil
        let own = scoped.map { UnsafeRawBufferPointer($0) } ?? sent
        var key = SubmittedKey(logged: own, fingerprint: fingerprint(of: submission, in: bytes))
        let mayBeKnown =
            requests.mayHave(sent) || (isFromPlayer && requests.mayHave(own))
            || archive[leaderboard.key.project]?.mayHave(digester.digests(of: own)) == true
        if mayBeKnown, isChecked {
            // Older logs have a player's keys among the project's, so a retry may be known in either form.
            if isFromPlayer {
                key.use = try use(of: sent, by: user, key.fingerprint, in: leaderboard, at: now, &earlier, &key.usedAt)
            }
            if key.use != .retry {
                key.use = try use(of: own, by: user, key.fingerprint, in: leaderboard, at: now, &earlier, &key.usedAt)
            }
        }
        if let scoped, key.use == .first, PlayerScope.sharesWithServer(user),
            !mayBeKnown || isUnused(sent, in: leaderboard, at: now)
        {
            scoped[PlayerScope.separatorIndex] = PlayerScope.sharingSeparator
        }
        return key
    }

    private func use(
        of key: UnsafeRawBufferPointer, by user: UnsafeRawBufferPointer, _ fingerprint: UInt64,
        in leaderboard: Leaderboard, at now: Timestamp,
        _ earlier: inout SubmissionOutcome, _ usedAt: inout Timestamp
    ) throws(Refusal) -> SubmittedKey.Use {
        guard let known = try knownRequest(key, in: leaderboard, at: now) else { return .first }
        usedAt = known.time
        if known.player != 0, !PlayerScope.isScoped(key) {
            // A player shares a key only so that their score can be resent. Any other score finds the key unused. The player
            // and the leaderboard are compared as well, because a fingerprint can be forged.
            let player = PlayerScope.key([], of: user).withUnsafeBytes { RequestDigester.player(of: $0) }
            guard known.fingerprint == fingerprint, known.player == player, took(known, leaderboard) else {
                return .first
            }
        }
        guard known.fingerprint == fingerprint else { return .reuse }
        guard let outcome = try outcome(of: known) else { return .first }
        earlier = outcome
        return .retry
    }
}
