import Leaderboards

/// What the survey has parsed of one row, so that reading it needn't do that again.
package struct ParsedValues {
    typealias Numbers = (point: Column.Value?, comma: Column.Value?)

    var firstScore: Numbers?
    var time: WrittenTime.Readings?
}

/// What the rows of a file show about each other. Its size doesn't depend on the number of rows.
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
    /// The decimal mark isn't known yet, so there are sums for both.
    private var totals = (point: Totals(), comma: Totals())
    private var idsByName: [String: String] = [:]
    private(set) var ranks = (point: RankOrder(), comma: RankOrder())
    private(set) var (hasRankedDuration, hasRankedNumber, hasUnranked) = (false, false, false)
    private(set) var clocks: Set<ClockShape> = []
    private(set) var zeroDuration: String?
    /// The first row's user.
    private(set) var firstUser: String?

    private static let nameCountMax = 50_000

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
            if let score = point ?? comma { totals.point.add(score, label) }
            if let score = comma ?? point { totals.comma.add(score, label) }
            guard let rank else { continue }
            // A gap to the winner's time says nothing about the order.
            if row[cell: index].text.hasPrefix("+"), timedColumns[board]?.contains(index) == true { continue }
            guard let point = point ?? comma else { continue }
            if seconds == nil { hasRankedNumber = true } else { hasRankedDuration = true }
            let group = [board] + map.dimensions.map { row[cell: $0.index].text }
            ranks.point.add(.init(rank: rank, score: point, text: row[index].text, group: group))
            ranks.comma.add(.init(rank: rank, score: comma ?? point, text: row[index].text, group: group))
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
        if map.hasNamesAsUsers { try addName(user, id: row.text(at: map.possibleID), of: board, map) }
        return parsed
    }

    /// The label of a row that sums up others. A row with a rank is a player's.
    func summary(_ row: [Cell], _ map: ColumnMap) -> Totals.Label? {
        guard hasLabel, let label = Totals.Label(of: row[cell: map.user].text),
            RankOrder.rank(row.text(at: map.rank)) == nil
        else { return nil }
        let cell = row[cell: map.scores[0]]
        let isSummary = [(DecimalMark.point, totals.point), (.comma, totals.comma)].contains { mark, totals in
            (cell.duration(in: .seconds) ?? cell.number(mark)).map { totals.contains($0.double, label) } == true
        }
        return isSummary ? label : nil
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

    private func addName(_ name: String, id: String?, of board: String, _ map: ColumnMap) throws(ImportProblem) {
        guard 1...LeaderboardDefinition.userByteCountMax ~= name.utf8.count else { return }
        let (key, shortID) = ("\(board) \(name)", String(decoding: (id ?? "").utf8.prefix(64), as: UTF8.self))
        guard let earlier = idsByName[key] else {
            if idsByName.count < Self.nameCountMax { idsByName[key] = shortID }
            return
        }
        if id == nil { repeatedName = repeatedName ?? name }
        guard earlier != shortID, let column = map.possibleID else { return }
        throw ImportProblem.chooseColumn(.user).prefixed(
            "Two rows have the name \(quoted(name)) and differ in \(quoted(map.headings.names[column])), so they may be one player or two. "
        )
    }
}
