import Leaderboards
import ShardModel

/// A logged step of an operation that spans shards. A restore that includes a step must include its causes.
package struct JointStep: Hashable, Sendable {
    /// The number is random, so it identifies the operation.
    package enum Subject: Hashable, Sendable {
        case submission(UInt64)
        case crossing(UInt64)
        /// A `RENAME` within a crossing, by the number of its hidden key.
        case rename(UInt64)
        /// Records that entered the log together.
        case tie(UInt64)
    }

    package let subject: Subject
    let phase: Int
    /// One of the commands that a crossing runs in all shards at once.
    var isConcurrent = false

    /// The crossing that this step announces, the one that it is a footprint of, and the one that it ends.
    package var intendedCrossing: UInt64? { crossing(if: phase == -1) }
    package var markedCrossing: UInt64? { crossing(if: 0..<Int.max - 1 ~= phase) }
    package var endedCrossing: UInt64? { crossing(if: phase == .max - 1) }

    private func crossing(if isMeant: Bool) -> UInt64? {
        if isMeant, case .crossing(let number) = subject { number } else { nil }
    }

    /// Whether this step was durable before `other` began, or became durable with it.
    package func causes(_ other: JointStep) -> Bool {
        if case .tie = subject { return subject == other.subject }
        return subject == other.subject && phase < other.phase && !(isConcurrent && other.isConcurrent)
    }
}

/// Recognises joint steps in the operations of one shard. Their phases:
///
///     submission   promise, decision, commit or release, the decider's release
///     crossing     intent, footprints, removal of the intent, removal of the footprints
///     rename       hiding the source, storing the target, dropping or restoring the source
package struct JointStepFinder: Sendable {
    private var steps: [JointStep] = []
    /// The sorted sets that a rename has hidden, by their numbers.
    private var leaving: [UInt32: UInt64] = [:]

    /// - Parameter leaderboards: of the checkpoint that the records follow
    package init(after leaderboards: [StoredLeaderboard]) {
        for stored in leaderboards {
            leaving[stored.number] = CrossShardTransactions.number(in: stored.key.id, .leaving)
        }
    }

    /// The steps since the last call.
    package mutating func take() -> [JointStep] { exchange(&steps, with: []) }

    mutating func read(_ note: NoteOperation) throws {
        if note.key.starts(with: Note.promises.bytes) {
            // The key ends with the transaction's number.
            let subject = JointStep.Subject.submission(ValueNote.number(in: note.key.suffix(8)))
            guard let value = note.value else { return add(subject, 3) }
            add(subject, try Promise.decode(value).isDecided ? 1 : 0)
        } else if note.value == nil, note.key.first == Note.hold(on: []).bytes.first, let last = steps.popLast() {
            // Holds are dropped right after their promise, and the decider has none.
            add(last.subject, 2)
        }
    }

    mutating func read(_ operation: ValueOperation) {
        let id = operation.id
        switch operation.change {
        case .setString:
            if let crossing = CrossShardTransactions.number(in: id, .intent) { add(.crossing(crossing), -1) }
        case .putFields(_, let fields):
            guard let crossing = CrossShardTransactions.number(in: id, .footprint) else { return }
            for field in fields { addFootprint(ValueNote.number(in: field.name), of: crossing) }
        case .remove:
            if let crossing = CrossShardTransactions.number(in: id, .intent) { add(.crossing(crossing), .max - 1) }
            if let crossing = CrossShardTransactions.number(in: id, .footprint),
                steps.last != JointStep(subject: .crossing(crossing), phase: .max)
            {
                add(.crossing(crossing), .max)
            }
            if let number = CrossShardTransactions.number(in: id, .leaving) { add(.rename(number), 2) }
        case .rename(let new):
            if let number = CrossShardTransactions.number(in: new, .leaving) { add(.rename(number), 0) }
            if let number = CrossShardTransactions.number(in: id, .leaving) { add(.rename(number), 2) }
        case .patch, .removeFields, .setDeadline: break
        }
    }

    mutating func read(_ operation: RenameOperation) {
        readDeletion(of: operation.leaderboard)
        guard let number = CrossShardTransactions.number(in: operation.id, .leaving) else { return }
        leaving[operation.newNumber] = number
        add(.rename(number), 0)
    }

    mutating func read(_ operation: TieOperation) { add(.tie(operation.number), 0) }

    mutating func readDeletion(of leaderboard: UInt32) {
        if let number = leaving.removeValue(forKey: leaderboard) { add(.rename(number), 2) }
    }

    /// Each command has four numbers: one if its keys share a shard, and otherwise asking, taking and giving.
    private mutating func addFootprint(_ number: UInt64, of crossing: UInt64) {
        // Only a rename needs an order between taking and giving.
        let isGiving = number % 4 == 3
        let phase = isGiving ? number - 1 : number
        steps.append(
            JointStep(subject: .crossing(crossing), phase: Int(clamping: phase), isConcurrent: number % 4 == 0))
        if isGiving { add(.rename(crossing &+ phase), 1) } else { dropInnerStep() }
    }

    /// Of a record's concurrent steps only the first and the last phase matter, and a long crossing has thousands.
    private mutating func dropInnerStep() {
        let last = steps.suffix(3).sorted { $0.phase < $1.phase }
        guard last.count == 3, last.allSatisfy({ $0.isConcurrent && $0.subject == last[0].subject }) else { return }
        steps.replaceSubrange((steps.count - 3)..., with: [last[0], last[2]])
    }

    private mutating func add(_ subject: JointStep.Subject, _ phase: Int) {
        steps.append(JointStep(subject: subject, phase: phase))
    }
}
