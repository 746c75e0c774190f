import Leaderboards

/// What the survey has parsed of one row, so that reading it needn't do that again.
package struct ParsedValues {
    typealias Numbers = (point: Column.Value?, comma: Column.Value?)

    var firstScore: Numbers?
    var time: WrittenTime.Readings?
}

/// What the rows of a file show about each other. Its size is bounded, whatever their number.
final class Survey {
    /// Increases with each finding that may change how an earlier row is read.
    private(set) var revision = 0
    /// The marks and orders that some value can't be read without.
    private(set) var marks: [DecimalMark] = [] { didSet { revision += 1 } }
    private(set) var orders: [DateOrder] = [] { didSet { revision += 1 } }
    /// Whether some value has two readings.
    private(set) var (hasAmbiguousPoint, hasAmbiguousComma, hasAmbiguousDate) = (false, false, false)
    /// Whether some user is named like a total.
    private(set) var hasLabel = false
    /// Whether a point certainly separates thousands somewhere, as in `1.234,5`.
    private(set) var groupsWithPoints = false { didSet { if !oldValue { revision += 1 } } }
    /// By leaderboard, the file's columns that have a duration.
    var timedColumns: [String: Set<Int>] = [:]
    /// False if the column `operator` has something else, such as a game's characters.
    private(set) var hasOperators = false { didSet { if !oldValue { revision += 1 } } }
    private(set) var repeatedName: String?
    private(set) var paddedUser: String?
    /// A user or a level that looks like another text than it is.
    private(set) var lookalike: String?
    private var idsByName: [String: String] = [:]
    /// Hashes of a name with its leaderboard and levels.
    private var namesOnLevels: Set<Int> = []
    /// By leaderboard and user, a hash of each of `ColumnMap.possibleLevels`. 0 until the user has a value there.
    private var possibleLevels: [String: [Int]] = [:]
    /// The first has all scores, and the ranks of the rows without a level.
    private(set) var tallies = [RankingTally(of: [])]
    private var levelTallies: [Place: RankingTally] = [:]
    var levels: LevelCensus
    private(set) var (hasRankedDuration, hasRankedNumber, hasUnranked) = (false, false, false)
    private(set) var clocks: Set<ClockShape> = []
    private(set) var zeroDuration: String?
    /// The first row's user.
    private(set) var firstUser: String?

    private struct Place: Hashable {
        let board: String
        let levels: [RowLevel]
    }

    private static let nameCountMax = 50_000
    private static let tallyCountMax = 10_000

    init(isStream: Bool) { levels = LevelCensus(isStream: isStream) }

    /// Whether ranked scores can't be compared before their units are known.
    var mixesUnits: Bool { hasRankedDuration && hasRankedNumber }

    func add(_ row: [Cell], of board: String, _ map: ColumnMap, _ times: WrittenTime) throws(ImportProblem)
        -> ParsedValues
    {
        var parsed = ParsedValues()
        let user = row[cell: map.user].text
        if firstUser == nil {
            firstUser = user
            // Refused rows have lost the neighbours that put 24:01:00 in doubt.
            if map.headings.names.last == "error" { clocks.insert(.short) }
        }
        let place = map.levels.isEmpty ? nil : addLevels(of: row, on: board, map)
        for index in map.scores {
            if let shape = ClockShape(row[cell: index].text), clocks.insert(shape).inserted { revision += 1 }
            let seconds = row[cell: index].duration(in: .seconds)
            if seconds != nil, timedColumns[board, default: []].insert(index).inserted { revision += 1 }
            let numbers = seconds == nil ? addNumber(row[cell: index]) : nil
            guard index == map.scores[0] else { continue }
            parsed.firstScore = numbers
            let (point, comma) = ((seconds ?? numbers?.point)?.double, (seconds ?? numbers?.comma)?.double)
            if seconds?.double == 0 { zeroDuration = row[index].text }
            let rank = RankOrder.rank(row.text(at: map.rank))
            if map.rank != nil, rank == nil { hasUnranked = true }
            let label = rank == nil ? Totals.Label(of: user) : nil
            if label != nil { hasLabel = true }
            // Each further score changes what the total would be, and which unranked rows lead.
            if hasLabel || hasUnranked { revision += 1 }
            guard let point = point ?? comma else { continue }
            let ofLevel = place.flatMap { levelTallies[$0] }
            tallies[0].add(point: point, comma: comma ?? point, label)
            ofLevel?.add(point: point, comma: comma ?? point, label)
            guard let rank else { continue }
            // A gap to the winner's time says nothing about the order.
            if row[cell: index].text.hasPrefix("+"), timedColumns[board]?.contains(index) == true { continue }
            if seconds == nil { hasRankedNumber = true } else { hasRankedDuration = true }
            let group = ([board] + map.dimensions.map { row[cell: $0.index].text }).hashValue
            (place == nil ? tallies[0] : ofLevel)?.add(
                rank: rank, point: point, comma: comma ?? point, text: row[index].text, group: group)
        }
        if let index = map.time, row.text(at: index) != nil {
            let readings = times.readings(of: row[index])
            parsed.time = readings
            switch readings {
            case (_?, nil): if !orders.contains(.dayFirst) { orders.append(.dayFirst) }
            case (nil, _?): if !orders.contains(.monthFirst) { orders.append(.monthFirst) }
            case (let first, let second): if first != second { hasAmbiguousDate = true }
            }
        }
        if let name = row.text(at: map.operator), SubmissionTerms.Override(rawValue: name.lowercased()) != nil {
            hasOperators = true
        }
        if paddedUser == nil, user.scanned({ $0.endOfASCII(lowest: 0x21) < $0.count }),
            user.first?.isWhitespace == true || user.last?.isWhitespace == true
        {
            paddedUser = user
        }
        if !map.headings.hasEntries {
            noteLookalike(user)
            for level in place?.levels ?? [] { noteLookalike(level.value) }
        }
        if map.hasNamesAsUsers { try addName(user, id: row.text(at: map.possibleID), of: board, at: place, map) }
        if !map.possibleLevels.isEmpty { try addPossibleLevels(row, of: board, map) }
        return parsed
    }

    /// Finds the levels that look like mistakes, by the rows so far.
    func judgeLevels() {
        if levels.judge() { revision += 1 }
    }

    /// The tally with a row's ranks. Nil for a level beyond the limit.
    func tally(of row: [Cell], on board: String, _ map: ColumnMap) -> RankingTally? {
        let named = map.levels.levels(of: row)
        return named.isEmpty ? tallies[0] : levelTallies[Place(board: board, levels: named)]
    }

    /// The label of a row that sums up others. A row with a rank is a player's.
    func summary(_ row: [Cell], on board: String, _ map: ColumnMap) -> Totals.Label? {
        guard hasLabel, let label = Totals.Label(of: row[cell: map.user].text),
            RankOrder.rank(row.text(at: map.rank)) == nil
        else { return nil }
        let cell = row[cell: map.scores[0]]
        return tallies[0].explains(cell, label) || tally(of: row, on: board, map)?.explains(cell, label) == true
            ? label : nil
    }

    private func noteLookalike(_ name: String) {
        guard lookalike == nil, name.scanned({ $0.endOfASCII(lowest: 0x20) < $0.count }) else { return }
        let isOdd = name.unicodeScalars.contains { scalar in
            [0xA0, 0x202F, 0x200B, 0xFEFF].contains(scalar.value) || 0x300...0x36F ~= scalar.value
        }
        if isOdd { lookalike = name }
    }

    /// Returns nil if the row has no level.
    private func addLevels(of row: [Cell], on board: String, _ map: ColumnMap) -> Place? {
        let place = Place(board: board, levels: map.levels.levels(of: row))
        if place.levels.isEmpty { return nil }
        guard place.levels.allSatisfy({ $0.value.utf8.count <= LeaderboardDefinition.dimensionValueByteCountMax })
        else { return place }
        for level in place.levels { levels.count(level, of: board, known: map.levels.known) }
        if levelTallies[place] == nil, tallies.count <= Self.tallyCountMax {
            tallies.append(RankingTally(of: place.levels))
            levelTallies[place] = tallies.last
        }
        return place
    }

    /// Without levels, a player keeps one score for all values of such a column.
    private func addPossibleLevels(_ row: [Cell], of board: String, _ map: ColumnMap) throws(ImportProblem) {
        guard let user = row.text(at: map.user) else { return }
        let key = "\(board) \(user)"
        guard possibleLevels[key] != nil || possibleLevels.count < Self.nameCountMax else { return }
        var hashes = possibleLevels[key] ?? map.possibleLevels.map { _ in 0 }
        for (position, column) in map.possibleLevels.enumerated() {
            guard let hash = row.text(at: column)?.hashValue else { continue }
            guard hashes[position] == 0 || hashes[position] == hash else {
                let name = quoted(map.headings.names[column])
                throw ImportProblem(
                    "\(quoted(user)) has rows with different values of \(name), and would keep only one score. "
                        + "If those are levels, add --level-column \(name). Otherwise add --level none.")
            }
            hashes[position] = hash
        }
        possibleLevels[key] = hashes
    }

    /// Returns the value with either decimal mark.
    private func addNumber(_ cell: Cell) -> ParsedValues.Numbers {
        let (point, comma) = (cell.number(.point), cell.number(.comma))
        if let point, let comma, point.double != comma.double {
            if cell.text.utf8.contains(UInt8(ascii: ",")) { hasAmbiguousComma = true } else { hasAmbiguousPoint = true }
        }
        if point != nil, comma == nil, !marks.contains(.point) { marks.append(.point) }
        if point == nil, comma != nil {
            if !marks.contains(.comma) { marks.append(.comma) }
            if cell.text.utf8.contains(UInt8(ascii: ".")) { groupsWithPoints = true }
        }
        return (point, comma)
    }

    private func addName(_ name: String, id: String?, of board: String, at place: Place?, _ map: ColumnMap)
        throws(ImportProblem)
    {
        guard 1...LeaderboardDefinition.userByteCountMax ~= name.utf8.count else { return }
        let (key, shortID) = ("\(board) \(name)", String(decoding: (id ?? "").utf8.prefix(64), as: UTF8.self))
        var isRepeated = true
        if let place {
            let hash = [place.hashValue, name.hashValue].hashValue
            isRepeated = namesOnLevels.contains(hash)
            if namesOnLevels.count < Self.nameCountMax { namesOnLevels.insert(hash) }
        }
        guard let earlier = idsByName[key] else {
            if idsByName.count < Self.nameCountMax { idsByName[key] = shortID }
            return
        }
        if id == nil, isRepeated { repeatedName = repeatedName ?? name }
        guard earlier != shortID, let column = map.possibleID else { return }
        throw ImportProblem.chooseColumn(.user).prefixed(
            "Two rows have the name \(quoted(name)) and differ in \(quoted(map.headings.names[column])), so they may be one player or two. "
        )
    }
}
