import Formats

// Most commands send one request and print its response.
extension AdminOptions {
    func send(
        _ method: Method, _ path: String, body: JSONValue? = nil, version: Int64? = nil, show fields: [JSONColumn]
    ) async throws {
        try await run { client in
            let record: Answer<JSONValue> = try await client.send(method, path, body: body, version: version)
            try show(client.checked(record, has: fields[0].title), as: fields)
        }
    }

    func list(_ path: String, query: [(String, String?)], countMax: Int = .max, show columns: [JSONColumn]) async throws
    {
        try await run { try show(await $0.list(path, query: query, countMax: countMax), as: columns) }
    }

    func send(_ method: Method, _ path: String, body: JSONValue, showMoves naming: NameOptions) async throws {
        try await run { client in
            let answer: Answer<OrderResult> = try await client.send(method, path, body: body)
            try show(moves: answer, names: await naming.nodeNames(from: client, self))
        }
    }
}
