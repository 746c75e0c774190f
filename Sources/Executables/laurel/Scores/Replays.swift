import ArgumentParser
import Formats

struct Replays: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Rank the scores of a leaderboard again by other rules: start, show, adopt, undo, drop.",
        discussion: "These commands use a key of the project, and the HTTP API instead of the admin API.",
        subcommands: [Start.self, Show.self, Adopt.self, Undo.self, Drop.self])

    struct Start: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Show who would move if the rules in a file had held from the beginning.",
            discussion: "Nobody else sees anything of it until you adopt it.")
        @Argument(help: "The leaderboard's id.") var id: String
        @Argument(help: "A file as for laurel boards; - is standard input.") var file: String
        @Option(help: "Somebody whose scores don't count. Can be repeated.") var without: [String] = []
        @Option(help: "Scores after this time don't count, such as 2026-12-24T18:00:00Z.") var until: String?
        @Flag(help: "Also re-rank closed seasons that have rewards or leagues.") var closedResults = false
        @OptionGroup var waiting: ReplayWaiting
        @OptionGroup var options: ProjectOptions

        func run() async throws {
            let boards = try BoardFile(JSONFile.read(file), from: file == "-" ? "Standard input" : file).boards
            guard var body = boards.first(where: { $0.id == id })?.definition else {
                throw Failure(.usage, "\(file) has no leaderboard \(Output.printable(id)).")
            }
            if !without.isEmpty { body = body.setting("without_users", to: .strings(without)) }
            if let until { body = body.setting("until", to: .string(until)) }
            if closedResults { body = body.setting("closed_results", to: .boolean(true)) }
            try await options.run { client in
                let started: Answer<ReplayDescription> = try await client.send(.post, Replays.path(id), body: body)
                let replay = try await waiting.wait(for: "ready", of: started.content, client)
                Output.say(replay.text)
                replay.showWarnings()
                for sentence in replay.missing { Output.remark(sentence + "\n") }
                let current: Answer<JSONValue> = try await client.send(.get, "leaderboards/\(escaped(id))")
                reportChanges(from: current.document, to: started.document[field: "rules"])
            }
        }

        /// An outdated file can change prizes without moving anybody.
        private func reportChanges(from old: JSONValue, to new: JSONValue) {
            for name in ["rewards", "hold_claims", "tournament", "groups", "expire"]
            where old[field: name] != new[field: name] {
                let change = "\(name) from \(old[field: name]) to \(new[field: name])"
                Output.remark("Adopting also changes \(Output.printable(change)).\n")
            }
        }
    }

    struct Show: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Show how far it is, and who moves.")
        @Argument(help: "The leaderboard's id.") var id: String
        @OptionGroup var options: ProjectOptions

        func run() async throws {
            try await options.run { client in
                let replay = try await client.replay(of: id)
                Output.say("State: \(replay.state)\n\(replay.text)")
                replay.showWarnings()
                for sentence in replay.missing + [replay.problem].compactMap(\.self) { Output.remark(sentence + "\n") }
            }
        }
    }

    struct Adopt: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Let the new rules hold, from one moment to the next.",
            discussion: "The former ranking is kept for a week and gets new scores, too: undo brings it back.")
        @Argument(help: "The leaderboard's id.") var id: String
        @OptionGroup var waiting: ReplayWaiting
        @OptionGroup var options: ProjectOptions

        func run() async throws {
            try await waiting.exchange("adopt", until: "adopted", id, options)
            Output.say("The new rules hold on \(Output.printable(id)).")
        }
    }

    struct Undo: AsyncParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Let the former rules hold again.")
        @Argument(help: "The leaderboard's id.") var id: String
        @OptionGroup var waiting: ReplayWaiting
        @OptionGroup var options: ProjectOptions

        func run() async throws {
            try await waiting.exchange("undo", until: "ready", id, options)
            Output.say("The former rules hold on \(Output.printable(id)).")
        }
    }

    struct Drop: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Forget the ranking that players don't see.",
            discussion: "Before it is adopted that is the new one, afterwards the former one.")
        @Argument(help: "The leaderboard's id.") var id: String
        @OptionGroup var options: ProjectOptions

        func run() async throws {
            try await options.run { client in
                let replay = try await client.replay(of: id)
                let _: Answer<JSONValue> = try await client.send(.delete, Replays.path(id, replay.id))
            }
        }
    }

    fileprivate static func path(_ id: String, _ replay: String? = nil) -> String {
        "leaderboards/\(escaped(id))/replays" + (replay.map { "/\($0)" } ?? "")
    }
}

struct ReplayWaiting: ParsableArguments {
    @Option(help: "How many seconds to wait. The replay continues in any case.") var timeout = 600

    func wait(
        for state: String, of replay: ReplayDescription, _ client: AdminClient
    ) async throws -> ReplayDescription {
        let patience = Patience(seconds: timeout)
        var progress = Progress()
        defer { progress.end() }
        while true {
            let path = Replays.path(replay.leaderboard, replay.id)
            let current: Answer<ReplayDescription> = try await client.send(.get, path)
            if current.content.state == state { return current.content }
            if let problem = current.content.problem { throw Failure(.refused, problem) }
            if current.content.state == "filling" { progress.show("\(current.content.scores) scores") }
            try await patience.wait(for: "The replay")
        }
    }

    fileprivate func exchange(_ verb: String, until state: String, _ id: String, _ options: ProjectOptions) async throws
    {
        try await options.run { client in
            let replay = try await client.replay(of: id)
            let _: Answer<ReplayDescription> = try await client.send(
                .post, "\(Replays.path(id, replay.id))/\(verb)")
            _ = try await wait(for: state, of: replay, client)
        }
    }
}

/// A replay as the HTTP API describes it.
struct ReplayDescription: Decodable, Sendable {
    struct Comparison: Decodable, Sendable {
        var compared: Int
        var moved: Int
        var moves: [Move]
        /// Older nodes don't send it.
        var rankings: [Ranking]?
    }

    struct Ranking: Decodable, Sendable {
        var window: String?
        var season: String?
        var closed: Bool
        var result: Bool
        var same: Bool
        var moved: Int
        var total: Int
        var newTotal: Int
        var rewardChanges: [RewardChange]?

        var name: String { window.map { "\($0) \(season ?? "")" } ?? "all-time" }
        var state: String { result ? "final result" : closed ? "closed" : "open" }
    }

    struct RewardChange: Decodable, Sendable {
        var user: String
        var reward: String?
        var newReward: String?
        var claimed: Bool

        var claim: String { claimed ? "yes" : "no" }
    }

    struct Move: Decodable, Sendable {
        var user: String
        var rank: Int
        var newRank: Int?
    }

    var id: String
    var leaderboard: String
    var state: String
    var problem: String?
    var scores: Int
    var missing: [String]
    var comparison: Comparison?
    var ruleWarnings: [String]?

    func showWarnings() {
        for sentence in ruleWarnings ?? [] { Output.complain("warning: \(Output.printable(sentence))") }
    }

    /// Who moves, and which rankings change.
    var text: String {
        guard let comparison else { return "\(scores) scores are ranked again so far." }
        var parts = ["\(comparison.moved) of \(comparison.compared) players change places."]
        if !comparison.moves.isEmpty {
            let columns: [Column<Move>] = [
                Column("player", \.user), Column("place", \.rank), Column("new_place", \.newRank),
            ]
            parts.append(Table(columns: columns, items: comparison.moves).text)
        }
        if let changed = comparison.rankings?.filter({ !$0.same }), !changed.isEmpty {
            let columns: [Column<Ranking>] = [
                Column("ranking", \.name), Column("state", \.state), Column("moved", \.moved),
                Column("players", \.total), Column("new_players", \.newTotal),
            ]
            parts += ["These rankings change:", Table(columns: columns, items: changed).text]
        }
        for ranking in comparison.rankings ?? [] {
            guard let changes = ranking.rewardChanges, !changes.isEmpty else { continue }
            let columns: [Column<RewardChange>] = [
                Column("player", \.user), Column("reward", \.reward), Column("new_reward", \.newReward),
                Column("claimed", \.claim),
            ]
            parts += ["Winners of \(ranking.name) change:", Table(columns: columns, items: changes).text]
        }
        return parts.joined(separator: "\n")
    }
}

private struct ReplayList: Decodable, Sendable { var replays: [ReplayDescription] }

extension AdminClient {
    fileprivate func replay(of id: String) async throws -> ReplayDescription {
        let list: Answer<ReplayList> = try await send(.get, Replays.path(id))
        guard let replay = list.content.replays.first else {
            throw Failure(
                .notFound, "Nothing of \(Output.printable(id)) is ranked again. laurel replays start does it.")
        }
        let whole: Answer<ReplayDescription> = try await send(.get, Replays.path(id, replay.id))
        return whole.content
    }
}
