internal import RedisProtocol

/// One command of a pipeline, ready to run.
///
/// *Direct* commands, which make up nearly all of the traffic, are parsed in place, without a copy or an allocation.
/// All others are parsed in full, which is slower, and stored separately.
struct PipelineCommand {
    var kind: Kind
    /// From the highest entry down.
    var isReversed = false
    var withScores = false
    var verb = ValueVerb.get
    /// Index of the key among those of the run; direct commands on sorted sets only.
    var key: Int32 = -1
    /// Index of the prepared command or known reply; for a direct command, its index in the batch.
    var index: Int32 = -1
    var member = ArgumentRange.none
    /// A score or an increment.
    var score: Double = 0
    /// Ranks as given by the client.
    var first = 0
    var last = 0

    enum Kind: UInt8 {
        /// ZADD without options, of one member.
        case add
        case increment
        case score
        case rank
        /// A range by rank.
        case range
        case count
        /// A common command on a string, a hash or a set; see `verb`.
        case value
        /// Any other command whose keys are in one shard.
        case prepared
        /// Answered before the run began.
        case answered
    }

    init(_ kind: Kind) { self.kind = kind }

    init(_ verb: ValueVerb, operand: Int = 0, cost: Int) {
        (kind, self.verb, first, last) = (.value, verb, operand, cost)
    }

    /// For a value: the increment, or the lifetime in milliseconds, where 0 stands for none.
    var operand: Int { first }

    /// For a value: that of its key. Shares its storage with the score.
    var scanPlace: UInt64 {
        get { score.bitPattern }
        set { score = Double(bitPattern: newValue) }
    }

    static func prepared(_ index: Int) -> PipelineCommand {
        var command = PipelineCommand(.prepared)
        command.index = Int32(index)
        return command
    }

    static func answered(_ index: Int) -> PipelineCommand {
        var command = PipelineCommand(.answered)
        command.index = Int32(index)
        return command
    }

    /// Approximate cost in commands. Adjacent rows cost much less than as many commands.
    var cost: Int {
        guard kind == .range else { return kind == .value ? last : 1 }
        let rows = (first < 0) == (last < 0) ? last - first : 1024
        return 1 + min(max(rows, 0), 1 << 15) / 32
    }

    /// The place of the score or increment as written. Shares its storage with the ranks of a range, because a larger
    /// struct is slower.
    var scoreText: ArgumentRange {
        get { ArgumentRange(start: first, count: last) }
        set { (first, last) = (Int(newValue.start), Int(newValue.count)) }
    }

    /// Whether the command may change something. For a prepared command, ask that instead.
    var isDirectWrite: Bool { kind == .add || kind == .increment || (kind == .value && verb.isWrite) }
    var isDirect: Bool { kind.rawValue < Kind.prepared.rawValue }
    /// Concerns one member, whose entry is looked up in advance.
    var hasMember: Bool { kind.rawValue <= Kind.rank.rawValue }
}
