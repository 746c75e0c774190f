import Formats

// Most commands send one request and print its response.
extension AdminOptions {
    func send(
        _ method: Method, _ path: String, body: JSONValue? = nil, version: Int64? = nil, show fields: [Column]
    ) async throws {
        let record = try await client().send(method, path, body: body, version: version, expecting: fields[0].title)
        try show(record, as: fields)
    }

    /// - Parameter columns: their names, with spaces between
    func send(
        _ method: Method, _ path: String, query: [(String, String?)] = [], body: JSONValue? = nil,
        showItems columns: String
    ) async throws {
        let report = try await client().send(method, path, query: query, body: body, expecting: "items")
        try show(report, text: Table(Column.all(columns), report[list: "items"]).text)
    }

    /// - Parameter query: nil for a list that has one page, and takes no parameters
    func list(_ path: String, query: [(String, String?)]?, countMax: Int = .max, show columns: [Column]) async throws {
        let client = try client()
        let all = try await allPages(of: "items", countMax: countMax) { cursor, limit in
            let query = query.map { $0 + [("limit", limit), ("cursor", cursor)] }
            return try await client.send(.get, path, query: query ?? [], expecting: "items")
        }
        Cluster.warnOfUnknownOrders(in: all)
        try show(all[list: "items"], as: columns)
    }
}

/// The last page of a response, with the items of all pages in its `lists`. Stops once the first has `countMax`.
func allPages(
    of lists: String..., countMax: Int = .max, pageSize: Int = 1000,
    _ fetch: (_ cursor: String?, _ limit: String) async throws -> JSONValue
) async throws -> JSONValue {
    var (page, items) = (JSONValue.null, lists.map { _ in [JSONValue]() })
    repeat {
        page = try await fetch(page[text: "next"], String(min(pageSize, countMax - items[0].count)))
        for (index, list) in lists.enumerated() { items[index] += page[list: list] }
    } while page[text: "next"] != nil && items[0].count < countMax
    return zip(lists, items).reduce(page) { $0.setting($1.0, to: .array($1.1)) }
}
