import Formats

/// A level as a definitions file declares it.
struct DeclaredLevel {
    private static let settingNames = ["title", "min", "max", "retired"]

    /// Its dimension. Nil for the leaderboard's only one.
    var dimension: String?
    let value: String
    /// The body of its `PUT`.
    let settings: JSONValue

    /// - Parameter level: as in a file or in the node's list
    private init(_ level: JSONValue, value: String, dimension: String?) {
        (self.dimension, self.value) = (dimension, value)
        let members = Self.settingNames.compactMap { name in
            level[name].flatMap { $0 == .null || $0 == .boolean(false) ? nil : JSONValue.Member(name, $0) }
        }
        settings = .object(members)
    }

    /// - Parameter place: of the list in its file, for errors
    static func list(_ list: JSONValue, at place: String) throws -> [Self] {
        guard case .array(let elements) = list else { throw Failure(.usage, "\(place) isn't a list.") }
        var seen: Set<[String?]> = []
        return try elements.enumerated().map { index, element in
            guard let value = element[text: "value"] else {
                throw Failure(.usage, "\(place)[\(index)] has no value. It should look like {\"value\":\"alps\"}.")
            }
            if let other = element.fields.keys.sorted().first(where: { !(settingNames + ["value", "by"]).contains($0) })
            {
                throw Failure(.usage, "\(place)[\(index)] has the unknown member \(Output.printable(other)).")
            }
            guard seen.insert([element[text: "by"], value]).inserted else {
                throw Failure(.usage, "\(place) has the level \(Output.printable(value)) twice.")
            }
            return Self(element, value: value, dimension: element[text: "by"])
        }
    }

    /// Those of a leaderboard, with the dimension left out if there is only one.
    static func all(of id: String, with definition: JSONValue, _ client: AdminClient) async throws -> [Self] {
        var found: [Self] = []
        let dimensions = definition.levelDimensions
        for dimension in dimensions {
            let pages = try await allPages(of: "levels") { cursor, _ in
                try await client.send(
                    .get, "leaderboards/\(escaped(id))/levels",
                    query: [("by", dimension), ("limit", "1000"), ("cursor", cursor)], expecting: "levels")
            }
            found += pages[list: "levels"].filter { $0[flag: "declared"] }.map {
                Self($0, value: $0[text: "value"] ?? "", dimension: dimensions.count == 1 ? nil : dimension)
            }
        }
        return found
    }

    var json: JSONValue {
        guard case .object(let members) = settings else { return settings }
        let by = dimension.map { [JSONValue.Member("by", .string($0))] } ?? []
        return .object(by + [JSONValue.Member("value", .string(value))] + members)
    }

    func declare(in id: String, _ client: AdminClient) async throws {
        try await client.send(
            .put, "leaderboards/\(escaped(id))/levels/\(escaped(value))", query: [("by", dimension)], body: settings)
    }
}

extension JSONValue {
    /// Of a definition, in its order.
    var levelDimensions: [String] {
        self[list: "dimensions"].filter { $0["of"] == .string("run") }.compactMap { $0[text: "name"] }
    }
}
