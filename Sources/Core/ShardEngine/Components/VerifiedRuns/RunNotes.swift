import Leaderboards
import ShardModel

/// The keys of notes about runs. Numbers and times are big-endian, so that keys are in their order.
///
///     0xDB, u64 ID                           `StoredRun`
///     0xDC, state, u64 number                `RunID`
///     0xDD, run user, state, u64 number      `RunID`
///     0xDE, i64 `dueAt`, u64 number          `RunID`
///     0xDF, i64 `queuedAt`, u64 number       `RunID` of a pending run
///     0xE0                                   `RunTally`
enum RunNote {
    static let deadlines: [UInt8] = [0xDE]
    static let pending: [UInt8] = [0xDF]
    static let tally: [UInt8] = [0xE0]

    static func run(_ id: RunID) -> [UInt8] { [0xDB] + sortable(Int64(bitPattern: id.value)) }

    static func list(_ state: Run.State, of user: [UInt8]?) -> [UInt8] {
        (user.map(lists) ?? [0xDC]) + state.encoded
    }

    static func lists(of user: [UInt8]) -> [UInt8] {
        var writer = ByteWriter(capacity: user.count + 16)
        writer.write(UInt8(0xDD))
        writer.writeRun(user)
        return writer.bytes
    }

    static func sortable(_ value: Int64) -> [UInt8] { withUnsafeBytes(of: value.bigEndian) { Array($0) } }
}

/// A run with all that is needed to enter it later.
struct StoredRun: FieldCoded {
    var run: Run
    /// Counts the leaderboard's runs from 1.
    var number: Int
    /// These two are as in `SubmissionOperation`.
    var terms: [UInt8]
    var lateSeasons: [UInt8]
    var wait = RunWait()
    var reserved = RunReservation()
    /// The player's own value for each of the run's attributes, when it began to wait.
    var formerValues: [String] = []

    /// How long a run stays readable after its verdict.
    static let retention = Duration.seconds(7 * 86_400)

    static let layout = Layout(
        Self.init, .value(\.run), .count(\.number), .bytes(\.terms), .bytes(\.lateSeasons), .value(\.wait),
        .value(\.reserved), .texts(\.formerValues))

    /// When it expires or is deleted, in the leaderboard's time. From log revision 4 on, a decided run can have
    /// `expiresAt` too, which puts its deletion off.
    var dueAt: Timestamp? { run.expiresAt ?? (run.state.isFinal ? run.decidedAt?.advanced(by: Self.retention) : nil) }

    var attributes: [UInt8] { run.attributes.flatMap { Submission.lateSeason($0.value, of: $0.name) } }

    func withOperation<Value>(in whole: Leaderboard, _ body: (inout SubmissionOperation) throws(Refusal) -> Value)
        throws(Refusal) -> Value
    {
        var batch = batch(in: whole)
        let (submission, late) = (batch.submissions[0], batch.append(lateSeasons))
        return try batch.bytes.withBytes { bytes throws(Refusal) in
            var operation = SubmissionOperation(
                leaderboard: whole.number, version: whole.form.definition.version, at: run.at,
                user: bytes[submission.user], score: run.score)
            (operation.metadata, operation.attributes) = (bytes[submission.metadata], bytes[submission.attributes])
            (operation.terms, operation.lateSeasons) = (bytes[submission.terms], bytes[late])
            operation.goesByTime = true
            return try body(&operation)
        }
    }

    func batch(in whole: Leaderboard) -> SubmissionBatch {
        var (batch, submission) = (SubmissionBatch(), Submission())
        (submission.score, submission.at) = (run.score, run.at)
        submission.leaderboard = batch.append(whole.key.id.utf8)
        submission.user = batch.append(run.user)
        submission.metadata = batch.append(run.metadata)
        submission.attributes = batch.append(attributes)
        submission.terms = batch.append(terms)
        batch.submissions = [submission]
        return batch
    }

    fileprivate var indexKeys: [[UInt8]] {
        var keys = [RunNote.list(run.state, of: nil), RunNote.list(run.state, of: run.user)]
        if let dueAt { keys.append(RunNote.deadlines + RunNote.sortable(dueAt.milliseconds)) }
        if run.state.isWaiting { keys.append(Note.waitingRuns(at: run.at) + lateSeasons) }
        if let queuedAt = wait.queuedAt, run.state == .pending {
            keys.append(RunNote.pending + RunNote.sortable(queuedAt.milliseconds))
        }
        return keys.map { $0 + RunNote.sortable(Int64(number)) }
    }
}

/// What waiting runs add at most when they are accepted.
struct RunReservation: FieldCoded {
    var entries = 0
    var entryBytes = 0
    /// The copies for levels.
    var attachmentBytes = 0

    var holdings: Holdings { Holdings(entries: entries, storedBytes: entryBytes + attachmentBytes) }

    mutating func add(_ other: RunReservation, times factor: Int) {
        entries += factor * other.entries
        entryBytes += factor * other.entryBytes
        attachmentBytes += factor * other.attachmentBytes
    }

    static let layout = Layout(Self.init, .count(\.entries), .count(\.entryBytes), .count(\.attachmentBytes))
}

struct RunTally: FieldCoded {
    var lastNumber = 0
    var pendingCount = 0
    var reviewCount = 0
    /// How many of those are ranked.
    var rankedCount = 0
    /// How often a run has become pending.
    var stamp = 0
    var reserved = RunReservation()

    var waitingCount: Int { pendingCount + reviewCount }

    static let layout = Layout(
        Self.init, .count(\.lastNumber), .count(\.pendingCount), .count(\.reviewCount), .count(\.rankedCount),
        .count(\.stamp), .value(\.reserved))
}

/// Operation 124 stores or deletes a run, with its indexes.
struct RunOperation: SimpleOperation, FieldCoded {
    var tag: OperationTag { .run }
    let leaderboard: UInt32
    let id: RunID
    let stored: StoredRun?

    func apply(to leaderboard: Leaderboard) { leaderboard.setRun(id, stored) }

    func didApply(to leaderboard: Leaderboard, in shard: Shard) { leaderboard.listBacklog(in: shard) }

    static let layout = Layout(Self.init, .fixed(\.leaderboard), .value(\.id), .optional(\.stored))
}

/// Operation 125 deletes all runs of a player.
struct DropRunsOperation: SimpleOperation, FieldCoded {
    var tag: OperationTag { .dropRuns }
    let leaderboard: UInt32
    let user: [UInt8]

    func apply(to leaderboard: Leaderboard) {
        for id in leaderboard.runIDs(withPrefix: RunNote.lists(of: user)) { leaderboard.setRun(id, nil) }
    }

    func didApply(to leaderboard: Leaderboard, in shard: Shard) { leaderboard.listBacklog(in: shard) }

    static let layout = Layout(Self.init, .fixed(\.leaderboard), .bytes(\.user))
}

/// Operation 126 counts a player's score that has changed nothing, without logging its value.
struct UnchangedRunOperation: SimpleOperation, FieldCoded {
    var tag: OperationTag { .unchangedRun }
    let leaderboard: UInt32

    func apply(to leaderboard: Leaderboard) { leaderboard.account?.counters.scoresUnchanged &+= 1 }

    static let layout = Layout(Self.init(leaderboard:), .fixed(\.leaderboard))
}

extension Leaderboard {
    /// Whether it has ever stored a run.
    var hasRunNotes: Bool { hasNotes && !kind.holdsValues && members.notes.contains(prefix: RunNote.tally) }

    var runTally: RunTally { (hasRunNotes ? members.notes.decoded(RunNote.tally) : nil) ?? RunTally() }

    func storedRun(_ id: RunID) -> StoredRun? { hasRunNotes ? members.notes.decoded(RunNote.run(id)) : nil }

    func hasRuns(of user: [UInt8]) -> Bool { hasRunNotes && members.notes.contains(prefix: RunNote.lists(of: user)) }

    /// In the order of their arrival.
    func runIDs(in state: Run.State, of user: [UInt8]? = nil, limit: Int = .max) -> [RunID] {
        runIDs(withPrefix: RunNote.list(state, of: user), limit: limit)
    }

    func runIDs(withPrefix prefix: [UInt8], limit: Int = .max) -> [RunID] {
        guard hasRunNotes else { return [] }
        return members.notes.first(limit, withPrefix: prefix).map { Note.value(validated: $0.value ?? []) }
    }

    /// The first runs with one of some states after a number.
    func numberedRuns(in states: [Run.State], of user: [UInt8]?, after: Int = 0, limit: Int = .max)
        -> [(number: Int, id: RunID)]
    {
        var found: [(number: Int, id: RunID)] = []
        for state in states where hasRunNotes {
            let (prefix, start) = (RunNote.list(state, of: user), found.count)
            members.notes.forEach(from: prefix + RunNote.sortable(Int64(after)) + [0]) { key, value in
                guard found.count - start < limit, key.starts(with: prefix) else { return false }
                let number = Int(bigEndian: key.loadUnaligned(fromByteOffset: prefix.count, as: Int.self))
                found.append((number, Note.value(validated: Array(value))))
                return true
            }
        }
        return Array(found.sorted { $0.number < $1.number }.prefix(limit))
    }

    /// The real time at which a run expires, is deleted or goes to the moderators.
    var nextRunExpiry: Timestamp? {
        guard let deadline = firstTime(in: RunNote.deadlines) else { return nil }
        return runForModerators == nil ? form.definition.realTime(of: deadline) : createdAt
    }

    /// A run that still waits for a server, although the leaderboard has switched to moderators.
    var runForModerators: RunID? {
        guard form.definition.contest.runs?.verification?.verifier == .moderator else { return nil }
        return runIDs(withPrefix: RunNote.pending, limit: 1).first
    }

    /// What the shard keeps while the leaderboard is on disk. Its levels load it before they close, unless this is nil.
    var storedBacklog: RunBacklog? {
        let rule = form.definition.contest.runs
        let putsClosingsOff = rule?.window != nil || rule?.options.usesAttemptAtStart == true
        return runBacklog ?? (form.hasLevels && putsClosingsOff ? RunBacklog(key) : nil)
    }

    /// Nil unless runs are waiting.
    var runBacklog: RunBacklog? {
        let tally = runTally
        guard tally.waitingCount > 0 else { return nil }
        var backlog = RunBacklog(key)
        (backlog.pendingCount, backlog.reviewCount) = (tally.pendingCount, tally.reviewCount)
        (backlog.pendingSince, backlog.stamp) = (firstTime(in: RunNote.pending), tally.stamp)
        backlog.waitSeconds = (lastVerification ?? .init()).waitSeconds
        return backlog
    }

    private func firstTime(in index: [UInt8]) -> Timestamp? {
        guard hasRunNotes, let key = members.notes.firstKey(from: index), key.starts(with: index) else { return nil }
        return Timestamp(milliseconds: key.dropFirst().prefix(8).reduce(0) { $0 << 8 | Int64($1) })
    }

    fileprivate func setRun(_ id: RunID, _ new: StoredRun?) {
        let old = storedRun(id)
        var tally = runTally
        for case (let stored?, let change) in [(old, -1), (new, 1)] where stored.run.state.isWaiting {
            tally.reserved.add(stored.reserved, times: change)
            if stored.run.state == .pending { tally.pendingCount += change } else { tally.reviewCount += change }
            if stored.run.isRanked { tally.rankedCount += change }
        }
        if new?.run.state == .pending { tally.stamp += 1 }
        tally.lastNumber = max(tally.lastNumber, new?.number ?? 0)
        changeNotes { notes in
            for key in old?.indexKeys ?? [] { notes[key] = nil }
            for key in new?.indexKeys ?? [] { notes[key] = id.encoded }
            notes[RunNote.run(id)] = new?.encoded
            notes[RunNote.tally] = tally.encoded
        }
        if new?.run.attachmentByteCount ?? 0 == 0 { members.setEvidenceLink(nil, of: id) }
        guard let run = old?.run, run.state.isWaiting, new?.run.state.isWaiting != true else { return }
        // The others are counted when they are entered.
        if !run.isRanked, new?.run.state != .accepted { account?.counters.scoresUnchanged &+= 1 }
        recheck()
    }
}
