import ControlPlane
import Formats
import HummingbirdCore
import Leaderboards
import NodeCalls
import PageParts
import ShardModel
import UseCases

/// Refusing a build of the game, and trying a season out.
extension ContestPage {
    func builds(_ rule: BuildRule) -> HTML {
        let items: [HTML] = rule.refused.map { build in
            let undo =
                mayChange ? button("Unblock", to: boardPath, [("do", "allow-build"), ("build", build)]) : nil
            return "<li><bdi>\(build)</bdi> \(undo)</li>"
        }
        let list: HTML =
            items.isEmpty
            ? "<p>Scores from all builds are accepted.</p>"
            : "<ul class=\"marks\">\(items)</ul><p>To remove their earlier scores, <a href=\"\(boardPath)/replay\">re-rank the leaderboard</a>.</p>"
        let mistake = mistake(if: self.form["do"] == "refuse-build")
        let form: HTML = """
            <form class="input joined\(mistake.mark)" method="post" action="\(boardPath)"><input type="hidden" name="do" value="refuse-build">\
            <label class="unseen" for="build">Build</label><input id="build" name="build" placeholder="1.4.2" value="\(mistake.typed["build"] ?? "")" required autocomplete="off"\(mistake.state())>\
            <button class="button">Block</button></form>\(mistake.message)
            """
        return "<section><h2>Blocked builds</h2>\(list)\(mayChange ? form : nil)</section>"
    }

    func testing(_ definition: LeaderboardDefinition) -> HTML? {
        guard project.environment == .test else { return nil }
        let steps = [("An hour later", 3600), ("A day later", 86400), ("A week later", 604_800)]
        let buttons =
            steps.map { button("\($0)", to: boardPath, [("do", "advance"), ("seconds", String($1))], kind: "button") }
            + [button("Submit 100 sample scores", to: boardPath, [("do", "fill")], kind: "button")]
        return """
            <section><h2>Try it out</h2><p>The test clock shows <strong>\(moment(definition.time(at: now)))</strong>. It can’t go back once there are scores.</p>
            \(mayChange ? "<div class=\"acts\">\(buttons)\(seasonSkip)\(clockForm)</div>" : nil)</section>
            """
    }

    /// Moves the clock to the moment when the running season closes.
    private var seasonSkip: HTML? {
        let contest = definition.contest
        let name = contest.tournament?.window ?? contest.rewards.first?.window ?? definition.usualBoard.window
        guard let window = definition.windows.first(where: { $0.name == name }),
            let closing = window.season(at: definition.time(at: now)).flatMap(window.closing)
        else { return nil }
        let time = FieldFormat.time(in: .utc).text(closing)
        return button("Skip to the end of the season", to: boardPath, [("do", "advance"), ("to", time)])
    }

    private var clockForm: HTML {
        let mistake = mistake(if: form["do"] == "advance" && form.has("to"))
        return """
            <form class="stack" method="post" action="\(boardPath)"><input type="hidden" name="do" value="advance">
              <div class="input\(mistake.mark)"><label for="clock">Date and time (UTC)</label>\
            <input type="datetime-local" id="clock" name="to" value="\(mistake.typed["to"] ?? "")" required\(mistake.state())>\(mistake.message)</div>
              <button class="button">Set the clock</button></form>
            """
    }

    static func submit(_ context: RequestContext) async throws -> Response {
        let action = context.form["do"] ?? ""
        if action.hasSuffix("-build") {
            try await setBuild(context, isRefused: action == "refuse-build")
        } else if action == "move-event" {
            try await moveEvent(context)
        } else if action == "fill" {
            var filling = Filling()
            filling.seed = UInt64(truncatingIfNeeded: context.now.milliseconds)
            try await context.actions.fill(context.id, with: filling, by: context.principal)
        } else if context.form.has("to") {
            try await setClock(context)
        } else {
            guard let seconds = context.form.integer("seconds", in: 1...604_800) else { throw AdminProblem.notFound }
            try await context.actions.setClock(of: context.id, advancedBy: seconds, by: context.principal)
        }
        return .redirect(to: "\(context.boardPath)/contest?done=\(action)")
    }

    private static func setClock(_ context: RequestContext) async throws {
        let time = try context.form.time("to")
        do {
            try await context.actions.setClock(of: context.id, to: time, advancedBy: 0, by: context.principal)
        } catch ServiceError.refused(.objection(.clockGoesBack)) {
            throw AdminProblem(.invalidFields, "The clock can’t go back once there are scores.")
        } catch ServiceError.refused(.limitReached) {
            throw AdminProblem(.invalidFields, "Choose a date between 1970 and 2099.")
        }
    }

    private static func setBuild(_ context: RequestContext, isRefused: Bool) async throws {
        guard let build = isRefused ? context.form.trimmed("build") : context.form["build"] else {
            throw AdminProblem(.invalidFields, "Enter a build.")
        }
        let current = try await context.leaderboard().definition
        var definition = current
        definition.contest.builds.refused.removeAll { $0 == build }
        if isRefused { definition.contest.builds.refused.append(build) }
        try await context.actions.change(context.id, from: current, to: definition, by: context.principal)
    }

    func contestDone() -> HTML? {
        toast(for: [
            "refuse-build": "\(thisBoard) now rejects scores from that build.",
            "allow-build": "\(thisBoard) accepts scores from that build again.",
            "move-event": "Event rescheduled.",
            "fill": "Sample scores submitted.",
            "advance": "Advanced the test clock for \(thisBoard).",
        ])
    }
}
