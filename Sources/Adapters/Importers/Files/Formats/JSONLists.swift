import Formats

/// Rows without member names, as small games save them: `{"ann":1000,"bob":2389}` or `[["ann",1000],["bob",2389]]`.
struct JSONLists: ScoreSource {
    /// The rows at one place in the file.
    private struct List {
        /// Whether they are the members of objects. Otherwise they are arrays.
        let isKeyed: Bool
        let first: [Cell]
        var rowCount = 0
        var scoreCount = 0
        var objectCount = 0
        var hasOtherMembers = false

        /// Several objects with several members each are records, whose columns the user has to name.
        var hasScores: Bool {
            !isKeyed || !hasOtherMembers && 2 * scoreCount > rowCount && (objectCount == 1 || objectCount == rowCount)
        }
    }

    private enum Item {
        /// An object begins.
        case object
        /// A member, and its value unless that is an object or an array.
        case member(name: String, Cell?)
        case array([Cell])
    }

    /// The file has too many lists or too long a row to be of this kind.
    private struct OtherShape: Error {}

    private static let listCountMax = 1000
    /// Nested objects of numbers are usually something else, such as settings.
    private static let usualEndings = [
        "scores", "score", "leaderboard", "players", "ranking", "records", "times", "data",
    ]

    let prefersPoints = true
    let hasTexts = true
    let hasOwnNames = true
    private(set) var names = ["user", "score"]
    private let open: () throws -> ByteStream
    private let budget: ReadBudget
    private var title = "."
    private var isKeyed = true
    private var hasHeader = false

    var kind: String {
        "JSON, \(isKeyed ? "names with scores" : "rows as arrays")\(title == "." ? "" : " in \(quoted(title))")"
    }

    /// Nil if the file has no such rows, or is malformed.
    init?(_ open: @escaping () throws -> ByteStream, _ options: ImportOptions, _ budget: ReadBudget) throws {
        (self.open, self.budget) = (open, budget)
        let lists: [String: List]
        do {
            lists = try survey()
        } catch is OtherShape {
            return nil
        } catch let problem as ImportProblem where problem.code == .invalidJSON {
            return nil
        }
        let candidates = lists.filter { title, list in
            let isUsual =
                title == "." || !list.isKeyed || Self.usualEndings.contains { title.lowercased().hasSuffix($0) }
            return list.hasScores && (options.sheet.map { $0 == title } ?? isUsual)
        }
        guard candidates.count <= 1 else { throw sheetChoice(among: candidates.keys.sorted().map(quoted)) }
        guard let (title, list) = candidates.first else { return nil }
        (self.title, isKeyed) = (title, list.isKeyed)
        if isKeyed { return }
        let texts = list.first.map(\.text)
        let isNamed = ColumnMap.missing(in: texts, options) == nil || texts.contains(where: ColumnMap.isHeading)
        hasHeader = options.hasHeader ?? (isNamed && !texts.contains(where: MissingHeader.isScore))
        names =
            hasHeader ? texts : MissingHeader.names(startingWith: texts, options) ?? texts.indices.map { "\($0 + 1)" }
    }

    func forEachRow(_ body: (Int, [Cell]) throws -> Void) throws {
        var number = 0
        try forEachItem { place, item in
            guard place == title else { return }
            let row: [Cell]
            switch item {
            case .member(let name, let cell) where isKeyed: row = [.text(name), cell ?? .text("")]
            case .array(let cells): row = cells
            // Leaving it out would hide a row of another form.
            case .object where !isKeyed: row = names.map { _ in .error("an object") }
            case .object, .member: return
            }
            number += 1
            if number > 1 || !hasHeader { try body(number, row) }
        }
    }

    private func survey() throws -> [String: List] {
        var lists: [String: List] = [:]
        try forEachItem { place, item in
            guard lists[place] != nil || lists.count < Self.listCountMax else { throw OtherShape() }
            switch item {
            case .object: lists[place, default: List(isKeyed: true, first: [])].objectCount += 1
            case .member(let name, let cell):
                lists[place]?.rowCount += 1
                if cell.map({ MissingHeader.isScore($0.text) }) == true { lists[place]?.scoreCount += 1 }
                // A game's state has members such as `highscore`, and a player may be called Player.
                if cell == nil || name.first?.isLowercase == true && ColumnMap.isHeading(name) && name != "player" {
                    lists[place]?.hasOtherMembers = true
                }
            case .array(let cells): if lists[place] == nil { lists[place] = List(isKeyed: false, first: cells) }
            }
        }
        return lists
    }

    /// A place is the title of the members that lead to the item. Arrays on the way don't count.
    private func forEachItem(_ body: (_ place: String, Item) throws -> Void) throws {
        let json = JSONStream(try open())
        while try json.kind() != nil { _ = try visit(json, at: ".", isElement: true, body) }
    }

    /// Returns the value unless it is an object or an array.
    private func visit(_ json: JSONStream, at place: String, isElement: Bool, _ body: (String, Item) throws -> Void)
        throws -> Cell?
    {
        try budget.spend(0)
        switch try json.kind() {
        case .object:
            try body(place, .object)
            try json.forEachMember { name in
                let inner = place == "." ? name : "\(place).\(name)"
                let cell = try visit(
                    json, at: String(decoding: inner.utf8.prefix(1024), as: UTF8.self), isElement: false, body)
                try body(place, .member(name: name, cell))
            }
        case .array:
            var (cells, byteCount) = ([Cell](), 0)
            try json.forEachElement {
                guard let cell = try visit(json, at: place, isElement: true, body), isElement else { return }
                cells.append(cell)
                byteCount += cell.text.utf8.count
                guard cells.count <= FileLimits.columnCountMax, byteCount <= FileLimits.rowByteCountMax else {
                    throw OtherShape()
                }
            }
            if !cells.isEmpty { try body(place, .array(cells)) }
        default: return try json.take { try Cell(reading: &$0) }
        }
        return nil
    }
}
