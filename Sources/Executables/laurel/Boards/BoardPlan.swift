import Formats
import ShardModel

/// What `laurel boards apply` does.
struct BoardPlan {
    private struct Step {
        /// As the node would write it.
        var definition: JSONValue
        var id: String
        /// Nil if the leaderboard is new.
        var current: Answer<BoardDescription>?
        /// Nil unless the review rules change.
        var rules: (old: [ReviewRule], new: [ReviewRule])?

        var lines: [BoardDifference.Line] {
            guard let rules, let difference else { return difference?.lines ?? [] }
            let text = "rules: \(rules.old.document) → \(rules.new.document)"
            return difference.lines + [BoardDifference.Line(text: text, isPossible: true)]
        }

        var changesDefinition: Bool { difference?.lines.isEmpty == false }
        var movesEvent: Bool { difference?.movesEvent ?? false }

        private var difference: BoardDifference? {
            current.map { BoardDifference(from: $0.definition, to: definition) }
        }
    }

    private var steps: [Step] = []
    /// Leaderboards that the file doesn't have.
    private var others: [String] = []

    init(_ path: String, _ client: AdminClient) async throws {
        let file = try BoardFile(JSONFile.read(path), from: path == "-" ? "Standard input" : path)
        let current = Dictionary(uniqueKeysWithValues: try await client.boards().map { ($0.content.id, $0) })
        for board in file.boards {
            do {
                let wanted = try await client.described(board.definition)
                for warning in wanted.content.warnings ?? [] {
                    Output.complain(Output.printable("warning: \(board.id): \(warning.message)"))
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
        }
        if isEmpty { lines.append("Nothing differs.") }
        if !others.isEmpty { lines.append("Not in the file, and left alone: \(others.joined(separator: ", "))") }
        return lines.map(Output.printable).joined(separator: "\n")
    }

    func carryOut(_ client: AdminClient) async throws {
        // The node may refuse to move an event, so those steps come before anything else changes.
        for step in steps.filter(\.movesEvent) + steps.filter({ !$0.movesEvent }) {
            do {
                if step.current == nil { try await client.create(step.definition) }
                if let current = step.current, step.changesDefinition {
                    let patch = step.definition.patch(replacing: current.definition)
                    try await client.change(step.id, patch, version: current.content.version)
                }
                if let rules = step.rules { try await client.setReviewRules(rules.new, of: step.id) }
            } catch let failure as Failure {
                throw Failure(failure.code, "\(Output.printable(step.id)): \(failure.description)")
            }
        }
    }
}

extension JSONValue {
    /// The merge patch that turns `old` into this value. It has null for each member that is gone.
    fileprivate func patch(replacing old: JSONValue) -> JSONValue {
        guard case .object = self else { return self }
        return old.fields.reduce(self) { $0.setting($1.key, to: self[field: $1.key].patch(replacing: $1.value)) }
    }
}

extension AdminClient {
    /// All leaderboards with a definition.
    func boards() async throws -> [Answer<BoardDescription>] {
        var boards: [Answer<BoardDescription>] = []
        var cursor: String?
        repeat {
            let page: Answer<BoardPage> = try await send(.get, Self.boards, query: [("cursor", cursor)])
            boards += page.content.leaderboards.filter { !$0.content.isPlainSet }
            cursor = page.content.next
        } while cursor != nil
        return boards
    }

    /// All definitions, with review rules where there are any.
    func boardFile() async throws -> BoardFile {
        var file = BoardFile(try await boards().map { .init(id: $0.content.id, definition: $0.definition) })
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

    /// The leaderboard that a definition would make.
    func described(_ definition: JSONValue) async throws -> Answer<BoardDescription> {
        try await send(.post, Self.boards, query: [("dry_run", "true")], body: definition)
    }

    func create(_ definition: JSONValue) async throws {
        let _: Answer<BoardDescription> = try await send(.post, Self.boards, body: definition)
    }

    /// - Parameter version: the one that was compared
    func change(_ id: String, _ patch: JSONValue, version: Int64) async throws {
        let _: Answer<BoardDescription> = try await send(
            .patch, "\(Self.boards)/\(escaped(id))", body: patch, version: version)
    }

    private static let boards = "leaderboards"
}
