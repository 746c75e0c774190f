internal import ClusterTopology
internal import Leaderboards
internal import Logging
internal import NIOCore
import NodeCalls
internal import ShardModel
internal import StoragePorts
internal import Synchronization

/// The reads of a hot shard that its follower answers as freshly as the owner would.
///
/// It asks the owner for the last record, and answers when it has applied that one: Raft's *read index*. One question serves
/// all reads that came before it was sent. If anything goes wrong, the reads are sent to the owner.
struct FreshReads {
    enum Read {
        case work(any ShardWork, ShardPlace)
        case task(CheckedContinuation<Bool, Never>)
    }

    var heat: ReadHeat
    /// Those for the next question.
    var waiting: [Read] = []
    var isAsking = false
    /// After a question without an answer: the owner may be gone, or of an older version.
    var restsUntil = Duration.zero
}

extension ShardActor {
    /// The owner, if reads must be sent there.
    nonisolated func ownerElsewhere(forReads count: Int) -> UInt64? {
        guard let owner = ownerElsewhere else { return nil }
        readCount.wrappingAdd(count, ordering: .relaxed)
        return answersReads.load(ordering: .relaxed) ? nil : owner
    }

    /// Counts the reads since the last call. Returns whether the shard is hot.
    func measureHeat() -> Bool {
        let now = environment.clock.uptime()
        freshReads.heat.note(readCount.exchange(0, ordering: .relaxed), at: now)
        let isHot = freshReads.heat.isHot(at: now)
        answersReads.store(isHot && role == .follower && now >= freshReads.restsUntil, ordering: .relaxed)
        return isHot
    }

    var takesFreshReads: Bool {
        role == .follower && answersReads.load(ordering: .relaxed)
            && freshReads.waiting.count < environment.configuration.waitersMax
    }

    /// Nil if the owner must be asked. Precondition: `takesFreshReads`.
    func answerAsFollower<Question: LeaderboardQuestion>(_ question: Question) async throws(ServiceError) -> Positioned<
        Question.Answer
    >? {
        let memory = shard
        guard await withCheckedContinuation({ confirm(.task($0)) }) else { return nil }
        var answer = try await old(question.key, question.board, within: .seconds(60)) { shard, now throws(Refusal) in
            try question.answer(from: shard, at: now)
        }
        answer?.age = nil
        return shard === memory ? answer : nil
    }

    func confirm(_ read: FreshReads.Read) {
        freshReads.waiting.append(read)
        guard !freshReads.isAsking else { return }
        freshReads.isAsking = true
        // After everything that has arrived with this one.
        eventLoop.execute { self.assumeIsolated { $0.askOwner() } }
    }

    private func askOwner() {
        let reads = freshReads.waiting
        freshReads.waiting = []
        freshReads.isAsking = !reads.isEmpty
        guard freshReads.isAsking else { return }
        guard let owner = ownerElsewhere, let links = environment.ownership?.exchange.links else {
            return end(reads, nil)
        }
        let question = TailQuestion(shard: Int(id.number), applied: tail.number).encoded
        let answered: PeerAnswered = { result in
            let answer: TailAnswer? = try? decodeAnswer(result.get())
            self.onItsLoop { $0.take(answer, for: reads) }
        }
        if links.begin(.tail, question, to: owner, within: Self.tailTime, answered) { return }
        let isStarted = environment.inBackground {
            do throws(ServiceError) {
                answered(.success(try await links.call(.tail, question, to: owner, within: Self.tailTime)))
            } catch { answered(.failure(error)) }
        }
        if !isStarted { end(reads, nil) }
    }

    private static var tailTime: Duration { .milliseconds(500) }

    private func take(_ answer: TailAnswer?, for reads: [FreshReads.Read]) {
        guard let answer else {
            freshReads.restsUntil = environment.clock.uptime() + .seconds(1)
            answersReads.store(false, ordering: .relaxed)
            return end(reads, nil)
        }
        // A follower applies nothing during a checkpoint.
        if has(answer) || isTakingCheckpoint
            || !environment.inBackground({ await self.catchUp(with: answer, for: reads) })
        {
            end(reads, answer)
        }
    }

    private func catchUp(with answer: TailAnswer, for reads: [FreshReads.Read]) async {
        do throws(RecoveryError) { try await apply(answer.entries ?? []) } catch {
            environment.logger.warning("can't follow shard \(id) yet: \(error)")
        }
        await waitUntilReturned()
        end(reads, answer)
    }

    private func has(_ answer: TailAnswer) -> Bool {
        role == .follower && !state.isLent && tail.number >= answer.number && tail.epoch >= answer.epoch
    }

    private func end(_ reads: [FreshReads.Read], _ answer: TailAnswer?) {
        let isFresh = answer.map(has) ?? false
        for read in reads {
            switch read {
            case .task(let continuation): continuation.resume(returning: isFresh)
            case .work(let work, let place):
                work.finish(isFresh && run(work, at: place) ? .success(tail.position ?? .start) : .failure(moved))
            }
        }
        askOwner()
    }

    private func run(_ work: any ShardWork, at place: ShardPlace) -> Bool {
        do throws(ServiceError) { try expect(place, of: work.project) { work.touches($0) } } catch { return false }
        let missing = work.missing(in: shard)
        guard missing.isEmpty else {
            // For the next reads. The owner reports what can't be loaded.
            _ = environment.inBackground { [project = work.project] in _ = try? await self.bring(missing, for: project)
            }
            return false
        }
        read(work)
        return true
    }
}
