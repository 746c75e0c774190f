package import Leaderboards

// A contest and its rules, in definitions: the properties in the order below, as `ByteWriter+Values.swift` writes them.
// Later options extend a flag, so rules without them keep their bytes and older versions reject rules with them:
//
//   contest     flag of the tournament, plus twice the claim hold, plus 8 if standings follow the groups,
//               plus 16 if the rule of runs follows, plus 32 if the main ranking follows,
//               plus 64 if a byte comes last, which has the rankings that are off, plus 4 for only declared levels
//   tournament  flag for joining, plus 2 if it closes after its duration
//   reward      flag of the league, plus 2 if a minimum score follows the prize, plus 4 if a scope comes last,
//               which ends with u8 0, 1 for the standings, or 2 and the dimension of clans
//   leagues     have no flag: with a minimum score, they begin with an empty list of names and that score
//   standings   likewise begin with an empty dimension, the best count and the levels, if they have either.
//               The count has 1,024 added if more levels don't rank ahead
//   runs        flag for required tickets, plus 2 if the options come last

extension Contest: ByteCoded {
    package func write(to writer: inout ByteWriter) {
        builds.write(to: &writer)
        var extras: UInt8 = (standings == nil ? 0 : 4) | (runs == nil ? 0 : 8) | (mainRanking == nil ? 0 : 16)
        let options = rankingsOff.rawValue | (allowsOnlyDeclaredLevels ? 4 : 0)
        if options != 0 { extras |= 32 }
        writer.write(flag: tournament != nil, option: (claimHold?.rawValue ?? 0) | extras)
        tournament?.write(to: &writer)
        rewards.write(to: &writer)
        groups.write(to: &writer)
        standings?.write(to: &writer)
        runs?.write(to: &writer)
        mainRanking?.write(to: &writer)
        if options != 0 { writer.write(options) }
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init()
        builds = try reader.readValue()
        let (hasTournament, option) = try reader.readFlag(optionMax: 63)
        guard option & 3 <= ClaimHold.allCases.count else { throw .invalid("flag") }
        claimHold = ClaimHold(rawValue: option & 3)
        if hasTournament { tournament = try Tournament(from: &reader) }
        rewards = try reader.readValue()
        groups = try reader.readValue()
        if option & 4 != 0 { standings = try StandingsRule(from: &reader) }
        if option & 8 != 0 { runs = try RunRule(from: &reader) }
        if option & 16 != 0 { mainRanking = try RankingName(from: &reader) }
        guard option & 32 != 0 else { return }
        let options: UInt8 = try reader.read()
        guard 1...7 ~= options else { throw .invalid("options") }
        (rankingsOff, allowsOnlyDeclaredLevels) = (RankingsOff(rawValue: options & 3), options & 4 != 0)
    }
}

extension BuildRule: FieldCoded {
    package static let layout = Layout(Self.init).then(.texts(\.refused), .flag(\.isRequired))
}

extension Tournament: FieldCoded {
    package static let layout = Layout({ Self(window: $0) }, .text(\.window)).then(
        .count(\.flags, atMost: 3), .optionalCount(\.joinSeconds), .optionalCount(\.durationSeconds),
        .optionalCount(\.playSeconds), .optionalCount(\.capacity), .optionalCount(\.attempts),
        .optionalCount(\.cohortSize), .optionalText(\.match), .optional(\.leagues))

    private var flags: Int {
        get { (needsJoining ? 1 : 0) | (closesAfterDuration ? 2 : 0) }
        set {
            needsJoining = newValue & 1 != 0
            closesAfterDuration = newValue & 2 != 0
        }
    }
}

extension Leagues: ByteCoded {
    package func write(to writer: inout ByteWriter) {
        if let minimumScore {
            writer.writeRuns([])
            writer.write(minimum: minimumScore)
        }
        writer.writeRuns(names)
        writer.writeCount(promoted)
        writer.writeCount(demoted)
        writer.writeOptional(count: idleSeasons)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init(names: try reader.readStrings())
        if names.isEmpty {
            minimumScore = try reader.readMinimum()
            names = try reader.readStrings()
        }
        promoted = try reader.readCount()
        demoted = try reader.readCount()
        idleSeasons = try reader.readOptionalCount()
    }
}

extension Reward: ByteCoded {
    package func write(to writer: inout ByteWriter) {
        writer.writeRun(name)
        writer.writeRun(window)
        writer.writeOptional(count: rank)
        writer.writeOptional(count: millionths)
        let hasScope = scope != .leaderboard || value != nil
        writer.write(flag: league != nil, option: (minimumScore == nil ? 0 : 1) | (hasScope ? 2 : 0))
        if let league { writer.writeRun(league) }
        writer.writeOptional(prize)
        if let minimumScore { writer.write(minimum: minimumScore) }
        guard hasScope else { return }
        writer.writeOptional(dimension)
        writer.writeOptional(value)
        writer.write(flag: isForStandings, option: clans == nil ? 0 : 1)
        if let clans { writer.writeRun(clans) }
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init(name: try reader.readString(), window: try reader.readString())
        rank = try reader.readOptionalCount()
        millionths = try reader.readOptionalCount()
        let (hasLeague, option) = try reader.readFlag(optionMax: 3)
        if hasLeague { league = try reader.readString() }
        prize = try reader.readOptionalArray()
        if option & 1 != 0 { minimumScore = try reader.readMinimum() }
        guard option & 2 != 0 else { return }
        dimension = try reader.readOptionalString()
        value = try reader.readOptionalString()
        let (isForStandings, hasClans) = try reader.readFlag(optionMax: 1)
        self.isForStandings = isForStandings
        if hasClans == 1 { clans = try reader.readString() }
    }
}

extension GroupRule: FieldCoded {
    package static let layout = Layout(Self.init, .text(\.dimension)).then(
        .flag(\.isAverage), .optionalCount(\.top), .flag(\.switchesNextSeason))
}

extension StandingsRule: ByteCoded {
    private static let totalMark = 1024

    package func write(to writer: inout ByteWriter) {
        if hasChampionshipRules || dimension.isEmpty {
            writer.writeRun("")
            writer.writeOptional(count: ranksLevelsFirst ? bestCount : Self.totalMark + (bestCount ?? 0))
            levels.write(to: &writer)
        }
        writer.writeRun(dimension)
        writer.write(points: points)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init(dimension: try reader.readString())
        if dimension.isEmpty {
            bestCount = try reader.readOptionalCount()
            if let count = bestCount, count >= Self.totalMark {
                (ranksLevelsFirst, bestCount) = (false, count > Self.totalMark ? count - Self.totalMark : nil)
            }
            levels = try reader.readValue()
            dimension = try reader.readString()
        }
        points = try reader.readPoints()
    }
}

extension LevelScoring: ByteCoded {
    package func write(to writer: inout ByteWriter) {
        writer.writeRun(value)
        writer.writeCount(weight)
        writer.write(points: points)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init(value: try reader.readString())
        weight = try reader.readCount(atMost: Self.weightMax)
        points = try reader.readPoints()
    }
}

/// Its text as a run.
extension RankingName: ByteCoded {
    package func write(to writer: inout ByteWriter) { writer.writeRun(text) }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        guard let name = Self(try reader.readString()) else { throw .invalid("ranking") }
        self = name == .clans(by: nil) ? .clans(by: Self.clanDimension) : name
    }
}

extension RunRule: ByteCoded {
    package func write(to writer: inout ByteWriter) {
        writer.write(flag: isRequired, option: options == Options() ? 0 : 1)
        seed.write(to: &writer)
        writer.writeOptional(window)
        writer.writeCount(ticketSeconds)
        writer.writeOptional(value: verification)
        if options != Options() { options.write(to: &writer) }
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init()
        let (isRequired, hasOptions) = try reader.readFlag(optionMax: 1)
        self.isRequired = isRequired
        seed = try reader.readValue()
        window = try reader.readOptionalString()
        ticketSeconds = try reader.readCount(atMost: 1 << 40)
        verification = try reader.readOptionalValue()
        if hasOptions == 1 { options = try reader.readValue() }
    }
}

extension RunRule.Options: FieldCoded {
    package static let layout = Layout(Self.init).then(
        .flag(\.withholdsRecordings), .flag(\.usesAttemptAtStart), .optionalText(\.dimension), .count(\.penaltySeconds))
}

extension RunRule.Verification: FieldCoded {
    package static let layout = Layout(Self.init).then(
        .value(\.verifier), .optionalCount(\.topCount), .count(\.waitSeconds))
}

extension RunRule.Seed: ByteCodedCase {}
extension RunRule.Verifier: ByteCodedCase {}

extension ByteWriter {
    fileprivate mutating func write(flag: Bool, option: UInt8) { write(option << 1 | UInt8(flag ? 1 : 0)) }

    fileprivate mutating func write(points: [Int]?) {
        writeOptional(count: points?.count)
        for value in points ?? [] { writeCount(value) }
    }

    /// As a score of one column.
    fileprivate mutating func write(minimum: Column.Value) { Score([minimum]).write(to: &self) }
}

extension ByteReader {
    fileprivate mutating func readFlag(optionMax: UInt8) throws(Problem) -> (flag: Bool, option: UInt8) {
        let byte: UInt8 = try read()
        guard byte >> 1 <= optionMax else { throw .invalid("flag") }
        return (byte & 1 == 1, byte >> 1)
    }

    fileprivate mutating func readPoints() throws(Problem) -> [Int]? {
        guard let count = try readOptionalCount() else { return nil }
        guard count <= StandingsRule.placeCountMax else { throw .invalid("places") }
        var values: [Int] = []
        for _ in 0..<count { values.append(try readCount(atMost: StandingsRule.pointsMax)) }
        return values
    }

    fileprivate mutating func readMinimum() throws(Problem) -> Column.Value {
        let score = try Score(from: &self)
        guard score.count == 1, score.value(0).double.isFinite else { throw .invalid("minimum score") }
        return score.value(0)
    }
}
