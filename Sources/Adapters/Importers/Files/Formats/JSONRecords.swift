import Formats

/// Objects one after the other, in arrays, keyed by id, or in the responses of an API.
struct JSONRecords: ScoreSource {
    let prefersPoints = true
    let hasTexts = true
    private let open: () throws -> ByteStream
    private let options: ImportOptions
    private let budget: ReadBudget
    private let table: JSONTable

    var names: [String] { table.names }
    var kind: String { table.place.path.isEmpty ? "JSON" : "JSON, rows in \(quoted(table.place.title))" }

    init(_ open: @escaping () throws -> ByteStream, _ options: ImportOptions, _ budget: ReadBudget) throws {
        self.open = open
        (self.options, self.budget) = (options, budget)
        table = try JSONSurvey(JSONStream(open()), options, budget).findRows()
    }

    func forEachRow(_ body: (Int, [Cell]) throws -> Void) throws {
        let json = JSONStream(try open())
        var number = 0
        while try json.kind() != nil {
            try read(json, at: table.place.path[...]) { cells in
                number += 1
                try body(number, cells)
            }
        }
    }

    private func read(_ json: JSONStream, at path: ArraySlice<String>, _ body: ([Cell]) throws -> Void) throws {
        func row(key: String?) throws {
            try body(table.cells(of: json.take { try JSONRecord(&$0, key: key, options, budget) }))
        }
        switch (try json.kind(), path.first) {
        case (.array, _): try json.forEachElement { try read(json, at: path, body) }
        case (.null, _): try json.skipValue()
        case (.object, let wanted?):
            var (isFound, isEmpty) = (false, true)
            try json.forEachMember { name in
                (isFound, isEmpty) = (isFound || name == wanted, false)
                if name == wanted { try read(json, at: path.dropFirst(), body) } else { try json.skipValue() }
            }
            // An error response among saved pages means that rows are missing.
            if !isFound, !isEmpty { try body(names.map { _ in .error("object without \(wanted)") }) }
        case (.object, nil) where table.place.isKeyed: try json.forEachMember { try row(key: $0) }
        default: try row(key: nil)
        }
    }
}
