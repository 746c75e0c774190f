import Formats
import Leaderboards

/// The first pass over a JSON file, which finds its rows. Objects with a user and a score are rows, whatever they contain.
/// Others are searched for rows.
final class JSONSurvey {
    private let json: JSONStream
    private let options: ImportOptions
    private let budget: ReadBudget
    private var tables: [JSONTable.Place: JSONTable] = [:]
    /// The paths of objects that can't be keyed rows, because not all of their members are objects.
    private var mixedPaths: Set<[String]> = []
    private var nameByteCount = 0

    private static let tableCountMax = 1000
    private static let nameByteCountMax = 8 << 20
    /// The members in which Laurel, Nakama, PlayFab, LootLocker and others have their rows.
    private static let envelopes: Set = [
        "data", "entries", "items", "leaderboard", "members", "rankings", "records", "results", "rows", "scores",
        "updates",
    ]

    init(_ json: JSONStream, _ options: ImportOptions, _ budget: ReadBudget) {
        (self.json, self.options, self.budget) = (json, options, budget)
    }

    func findRows() throws -> JSONTable {
        // A lone object with a name and a score could also describe the leaderboard whose rows it holds.
        var isLone = try json.kind() == .object
        if isLone {
            _ = try note(at: .init(path: []))
            try visitMembers(at: [])
        }
        while try json.kind() != nil {
            isLone = false
            try visit(at: [])
        }
        let table = try choose(isLone: isLone)
        if let problem = table.problem { throw problem }
        return table
    }

    private func choose(isLone: Bool) throws -> JSONTable {
        func isUsual(_ table: JSONTable) -> Bool { Self.envelopes.contains(table.place.path.last?.lowercased() ?? "") }
        let all = tables.values.filter { !$0.place.isKeyed || $0.hasScores && !mixedPaths.contains($0.place.path) }
            .sorted { $0.place.title < $1.place.title }
        let withScores = all.filter(\.hasScores)
        var candidates = withScores
        if let title = options.sheet {
            candidates = all.filter { $0.place.title == title }
        } else if withScores.isEmpty {
            return all.first(where: isUsual) ?? all.max { $0.rowCount < $1.rowCount } ?? JSONTable(.init(path: []))
        } else if !isLone || tables[.init(path: [])]?.hasScores != true {
            candidates.removeAll { inner in
                withScores.contains {
                    $0 !== inner && !$0.place.isKeyed && inner.place.path.starts(with: $0.place.path)
                }
            }
            // Nakama repeats the caller's own records beside the page.
            if candidates.count > 1 { candidates.removeAll { $0.place.path == ["owner_records"] } }
        }
        guard candidates.count == 1 else {
            throw sheetChoice(among: (candidates.isEmpty ? all : candidates).map { "'\($0.place.title.prefix(200))'" })
        }
        return candidates[0]
    }

    private func visit(at path: [String]) throws {
        switch try json.kind() {
        case .array: try json.forEachElement { try visit(at: path) }
        case .object:
            if let byteCount = try note(at: .init(path: path)) {
                try json.consume(byteCount)
            } else {
                try visitMembers(at: path)
            }
        case _ where path.isEmpty: try json.take { try $0.beginObject() }
        default: try json.skipValue()
        }
    }

    private func visitMembers(at path: [String]) throws {
        let keyed = JSONTable.Place(path: path, isKeyed: true)
        var isMixed = false
        try json.forEachMember { name in
            if name.lowercased() == "metadata", tables[.init(path: path)]?.hasScores == true {
                try json.skipValue()
            } else if try json.kind() != .object {
                isMixed = true
                try visit(at: path + [name])
            } else if !isMixed, let byteCount = try note(at: keyed, key: name) {
                try json.consume(byteCount)
            } else {
                try visitMembers(at: path + [name])
            }
        }
        if isMixed, tables[keyed] != nil { mixedPaths.insert(path) }
    }

    /// Adds the next object to its table. Returns its length if it is a row, and nil if it has to be searched.
    private func note(at place: JSONTable.Place, key: String? = nil) throws -> Int? {
        try budget.spend(0)
        let table = try table(at: place)
        do {
            let (record, byteCount) = try json.peek { try JSONRecord(&$0, key: key, options, budget) }
            nameByteCount -= table.nameByteCount
            table.add(record, key: key, options)
            nameByteCount += table.nameByteCount
            return table.hasScores && (options.sheet == nil || options.sheet == place.title) ? byteCount : nil
        } catch let problem as ImportProblem {
            table.problem = table.problem ?? problem
            return nil
        }
    }

    private func table(at place: JSONTable.Place) throws -> JSONTable {
        guard tables.count <= Self.tableCountMax, nameByteCount <= Self.nameByteCountMax else {
            throw JSONRecord.tooManyNames
        }
        if let table = tables[place] { return table }
        let table = JSONTable(place)
        tables[place] = table
        nameByteCount += place.title.utf8.count
        return table
    }
}
