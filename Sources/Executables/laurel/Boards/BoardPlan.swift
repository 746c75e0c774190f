import Formats
import ShardModel

/// What `laurel boards apply` does.
struct BoardPlan {
    private struct Step {
        /// As the node would write it.
        var definition: JSONValue
        var id: String
        /// Nil if the leaderboard is new.
        var current: JSONValue?
        /// Nil unless the review rules change.
        var rules: (old: [ReviewRule], new: [ReviewRule])?

        var lines: [BoardDifference.Line] {
            guard let rules, let difference else { return difference?.lines ?? [] }
            let text = "rules: \(rules.old.document) → \(rules.new.document)"
            return difference.lines + [BoardDifference.Line(text: text, isPossible: true)]
        }

        var changesDefinition: Bool { difference?.lines.isEmpty == false }
        var movesEvent: Bool { difference?.movesEvent ?? false }
        var consequences: [String] { difference?.consequences ?? [] }

        private var difference: BoardDifference? {
            current.map { BoardDifference(from: $0.definition, to: definition) }
        }
    }

    private var steps: [Step] = []
    /// Leaderboards that the file doesn't have.
    private var others: [String] = []

    init(_ path: String, _ client: AdminClient) async throws {
        let file = try BoardFile(JSONFile.read(path), from: path == "-" ? "Standard input" : path)
        let current = Dictionary(uniqueKeysWithValues: try await client.boards().map { ($0[cell: "id"], $0) })
        for board in file.boards {
            do {
                let body = current[board.id].map(board.definition.keepingWindows) ?? board.definition
                let wanted = try await client.send(
                    .post, "leaderboards", query: [("dry_run", "true")], body: body, expecting: "version")
                for warning in wanted[list: "warnings"] {
                    Output.complain(Output.printable("warning: \(board.id): \(warning[cell: "message"])"))
                }
                var step = Step(definition: wanted.definition, id: board.id, current: current[board.id])
                if let new = board.rules {
                    var old: [ReviewRule] = []
                    if step.current != nil { old = try await client.reviewRules(of: board.id) }
                    if Set(old) != Set(new) { step.rules = (old, new) }
                }
                if step.current == nil || !step.lines.isEmpty { steps.append(step) }
            } catch let failure as Failure {
                throw Failure(failure.code, "\(Output.printable(board.id)): \(failure.description)")
            }
        }
        others = Set(current.keys).subtracting(file.boards.map(\.id)).sorted()
    }

    var isEmpty: Bool { steps.isEmpty }
    var isPossible: Bool { steps.allSatisfy { $0.lines.allSatisfy(\.isPossible) } }

    var text: String {
        var lines: [String] = []
        for step in steps {
            lines.append(step.current == nil ? "\(step.id): new" : "\(step.id):")
            lines += step.lines.map { "  \($0.isPossible ? " " : "!") \($0.text)" }
            lines += step.consequences.map { "    \($0)" }
        }
        if isEmpty { lines.append("Nothing differs.") }
        if !others.isEmpty { lines.append("Not in the file, and left alone: \(others.joined(separator: ", "))") }
        return lines.map(Output.printable).joined(separator: "\n")
    }

    func carryOut(_ client: AdminClient) async throws {
        // The node may refuse to move an event, so those steps come before anything else changes.
        for step in steps.filter(\.movesEvent) + steps.filter({ !$0.movesEvent }) {
            do {
                if step.current == nil {
                    try await client.send(.post, "leaderboards", body: step.definition, expecting: "version")
                }
                if let current = step.current, step.changesDefinition {
                    let patch = step.definition.patch(replacing: current.definition)
                    try await client.send(
                        .patch, "leaderboards/\(escaped(step.id))", body: patch, version: current[number: "version"],
                        expecting: "version")
                }
                if let rules = step.rules { try await client.setReviewRules(rules.new, of: step.id) }
            } catch let failure as Failure {
                throw Failure(failure.code, "\(Output.printable(step.id)): \(failure.description)")
            }
        }
    }
}

extension JSONValue {
    /// A leaderboard's description without what only the node decides.
    fileprivate var definition: JSONValue {
        without(["version", "entry_count", "created_at", "updated_at", "position", "warnings"])
    }

    /// The merge patch that turns `old` into this value. It has null for each member that is gone.
    fileprivate func patch(replacing old: JSONValue) -> JSONValue {
        guard case .object = self else { return self }
        return old.fields.reduce(self) { $0.setting($1.key, to: self[field: $1.key].patch(replacing: $1.value)) }
    }
}

extension AdminClient {
    /// All leaderboards with a definition.
    func boards() async throws -> [JSONValue] {
        let all = try await allPages(of: "leaderboards") { cursor, _ in
            try await send(.get, "leaderboards", query: [("cursor", cursor)], expecting: "leaderboards")
        }
        // Sets of the Redis protocol have no definition.
        return all[list: "leaderboards"].filter { $0[number: "version"] != 0 }
    }

    /// All definitions, with review rules where there are any.
    func boardFile() async throws -> BoardFile {
        var file = BoardFile(try await boards().map { .init(id: $0[cell: "id"], definition: $0.definition) })
        do {
            for index in file.boards.indices {
                let rules = try await reviewRules(of: file.boards[index].id)
                if !rules.isEmpty { file.boards[index].rules = rules }
            }
        } catch let failure as Failure where failure.code == .refused && !failure.isLimited {
            // A key with only the scope read can export definitions.
            Output.complain("warning: review rules are left out: \(failure.description)")
        }
        return file
    }
}
