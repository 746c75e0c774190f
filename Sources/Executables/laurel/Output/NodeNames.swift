import Formats

/// Puts the names of nodes in place of their numbers. A node keeps its number if it has no name, or shares it.
struct NodeNames: Sendable {
    private var names: [String: String] = [:]

    init(_ nodes: [JSONValue]) {
        let namesakes = Dictionary(grouping: nodes) { $0[text: "name"] ?? "" }
        for (name, nodes) in namesakes where !name.isEmpty && nodes.count == 1 { names[nodes[0][cell: "id"]] = name }
    }

    func named(_ record: JSONValue) -> JSONValue {
        var fields = record.fields
        for field in ["node", "from", "to", "owner", "pinned_to", "target"] {
            if let id = record[text: field], let name = names[id] { fields[field] = .string(name) }
        }
        if case .array(let followers)? = record["followers"] { fields["followers"] = .array(followers.map(named)) }
        return JSONValue(fields: fields)
    }
}
