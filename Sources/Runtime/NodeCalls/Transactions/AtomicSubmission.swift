import Leaderboards
import ShardEngine
package import ShardModel

/// Enters scores into several leaderboards, all or none.
///
/// The leaderboards promise one after the other, in the order of their ids, so that no two transactions wait for each other.
/// The last one decides. Nothing is lost if this stops anywhere: see `LeaderboardService.settle`.
package struct AtomicSubmission {
    /// Nothing was entered, unless the error says that it may have been.
    package struct Failure: Error {
        package let error: ServiceError
        /// The submission that is the reason.
        package let index: Int
    }

    /// The submissions for one leaderboard.
    private struct Share {
        let key: LeaderboardKey
        let indices: [Int]
    }

    package static let countMax = 100
    package static let leaderboardCountMax = 16
    /// Begins a key that replaces another. Clients' keys have no control characters, and those of signatures begin with 1.
    private static let replacementMark: UInt8 = 2

    private var batch: SubmissionBatch
    private let service: any LeaderboardService
    private let clock: any NodeClock
    private var shares: [Share]
    private var answers: [Int: SubmissionAnswer] = [:]
    /// Set if an attempt finds that some scores are remembered and others aren't.
    private var isPartlyRepeated = false

    /// Precondition: the batch isn't empty, and has no user twice for one leaderboard.
    package init(_ batch: SubmissionBatch, project: String, to service: any LeaderboardService, clock: any NodeClock) {
        self.batch = batch
        self.service = service
        self.clock = clock
        shares = Dictionary(grouping: batch.submissions.indices) { batch.string(batch.submissions[$0].leaderboard) }
            .map { Share(key: LeaderboardKey(project: project, id: $0.key), indices: $0.value) }.sorted {
                $0.key < $1.key
            }
    }

    /// Returns an answer for each submission.
    package mutating func run() async throws(Failure) -> [SubmissionAnswer] {
        while true {
            do throws(Failure) {
                try await attemptWithDecider()
                return batch.submissions.indices.compactMap { answers[$0] }
            } catch {
                guard isPartlyRepeated, try await avoidKeysOfPlayers() else { throw error }
            }
        }
    }

    /// A player may have sent their own score first, with the key that the server gives it. That must not stop the
    /// server's transaction, so such scores get keys that no client can send. Returns false if the server itself used a key.
    private mutating func avoidKeysOfPlayers() async throws(Failure) -> Bool {
        if batch.isFromPlayer { return false }
        var hasChanged = false
        for share in shares {
            for index in share.indices {
                guard case .success(let outcome)? = answers[index]?.outcome, outcome.isReplay else { continue }
                let key = Array(batch.text(batch.submissions[index].requestKey))
                let scoped = PlayerScope.key(key, of: batch.text(batch.submissions[index].user))
                do throws(ServiceError) {
                    _ = try await service.answer(ReceiptQuestion(share.key, requestKey: scoped))
                } catch {
                    if error == .refused(.objection(.unknownReceipt)) { return false }
                    throw Failure(error: error, index: index)
                }
                let replacement = batch.append([Self.replacementMark] + key)
                batch.submissions[index].requestKey = replacement
                hasChanged = true
            }
        }
        return hasChanged
    }

    /// Attempts again if a tournament has to come last.
    private mutating func attemptWithDecider() async throws(Failure) {
        do throws(Failure) {
            try await attempt()
        } catch {
            guard error.error == .refused(.objection(.mustDecide)),
                let tournament = shares.firstIndex(where: { $0.indices.contains(error.index) })
            else { throw error }
            shares.append(shares.remove(at: tournament))
            try await attempt()
        }
    }

    private mutating func attempt() async throws(Failure) {
        (answers, isPartlyRepeated) = ([:], false)
        let transaction = Transaction(startedAt: clock.now(), number: clock.randomNumber())
        let (others, decider) = (Array(shares.dropLast()), shares[shares.count - 1])
        // Whether the request was carried out before. The first leaderboard tells.
        var isRepeated: Bool?
        for (place, share) in shares.enumerated() {
            let decides = place == others.count
            var request = TransactionStep(
                key: share.key, transaction: transaction,
                kind: isRepeated == true ? .recall : decides ? .decide : .prepare)
            request.batch = batch.picking(share.indices)
            request.partners = decides ? others.map(\.key.id) : [decider.key.id]
            do throws(Failure) {
                isRepeated = try await send(request, for: share, expectingRepetition: isRepeated)
            } catch {
                // If the decision may have been made, only its leaderboard knows.
                if !decides || !error.error.mayHaveHappened {
                    _ = await service.send(.release, of: transaction, to: others.prefix(place).map(\.key))
                }
                throw error
            }
        }
        if isRepeated == true || others.isEmpty { return }
        let results = await service.commit(transaction, in: others.map(\.key), decidedBy: decider.key)
        for share in others {
            guard case .success(let answer)? = results[share.key], answer.value.count == share.indices.count else {
                throw Failure(
                    error: .outcomeUnknown("the scores count, but \(share.key.id) hasn't answered with its ranks"),
                    index: share.indices[0])
            }
            take(answer, for: share)
        }
    }

    /// Returns whether the outcomes were remembered.
    private mutating func send(_ request: TransactionStep, for share: Share, expectingRepetition expected: Bool?)
        async throws(Failure) -> Bool
    {
        let answer: Positioned<[SubmissionOutcome]>
        do throws(ServiceError) { answer = try await service.apply(request) } catch {
            throw Failure(error: error, index: share.indices[0])
        }
        take(answer, for: share)
        let isRepeated = expected ?? answer.value.contains(where: \.isReplay)
        for (index, outcome) in zip(share.indices, answer.value) {
            if let refusal = outcome.refusal { throw Failure(error: .refused(refusal), index: index) }
            guard outcome.isReplay == isRepeated else {
                isPartlyRepeated = true
                throw Failure(error: .refused(.requestKeyReused), index: index)
            }
        }
        return isRepeated
    }

    private mutating func take(_ answer: Positioned<[SubmissionOutcome]>, for share: Share) {
        for (index, outcome) in zip(share.indices, answer.value) {
            answers[index] = SubmissionAnswer(.success(outcome), at: answer.position)
        }
    }
}
