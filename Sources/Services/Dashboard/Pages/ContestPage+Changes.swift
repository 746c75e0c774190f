import ControlPlane
import HummingbirdCore
import Leaderboards
import NodeCalls
import PageParts
import Sharding

/// Refusing a build of the game, and trying a season out.
extension Visit {
    private var isForTests: Bool { project?.environment == .test }

    func builds(_ rule: BuildRule, _ address: String) -> HTML {
        let items: [HTML] = rule.refused.map { build in
            let undo = mayChange ? button("Allow again", to: address, [("do", "allow-build"), ("build", build)]) : nil
            return "<li><bdi>\(build)</bdi> \(undo)</li>"
        }
        let list: HTML =
            items.isEmpty
            ? "<p>Scores of all builds count.</p>"
            : "<ul class=\"marks\">\(items)</ul><p>To take their earlier scores out, <a href=\"\(address)/replay\">rank all scores again</a>.</p>"
        let mistake = mistake(if: self.form["do"] == "refuse-build")
        let form: HTML = """
            <form class="input joined\(mistake.mark)" method="post" action="\(address)"><input type="hidden" name="do" value="refuse-build">\
            <label class="unseen" for="build">Build</label><input id="build" name="build" placeholder="1.4.2" value="\(mistake.typed["build"] ?? "")" required autocomplete="off"\(mistake.state())>\
            <button class="button">Refuse</button></form>\(mistake.message)
            """
        return "<section><h2>Refused builds</h2>\(list)\(mayChange ? form : nil)</section>"
    }

    func testing(_ definition: LeaderboardDefinition, _ address: String) -> HTML? {
        guard isForTests else { return nil }
        let steps = [("An hour later", 3600), ("A day later", 86400), ("A week later", 604_800)]
        let buttons =
            steps.map { button("\($0)", to: address, [("do", "advance"), ("seconds", String($1))], kind: "button") }
            + [button("Send 100 made-up scores", to: address, [("do", "fill")], kind: "button")]
        return """
            <section><h2>Try it out</h2><p>Its clock shows <strong>\(moment(definition.time(at: now)))</strong>. It can’t go back once there are scores.</p>
            \(mayChange ? "<div class=\"acts\">\(buttons)</div>" : nil)</section>
            """
    }

    func changeContest(of id: String, _ action: String) async throws -> Response {
        if action.hasSuffix("-build") {
            try await setBuild(isRefused: action == "refuse-build", on: id)
        } else if !isForTests {
            throw DashboardProblem(403, "This is for test projects only.")
        } else if action == "fill" {
            var filling = Filling()
            filling.seed = UInt64(truncatingIfNeeded: now.milliseconds)
            let result = try await filling.run(on: key(id), service).value
            if result.enteredCount == 0, let refusal = result.refusal { throw ServiceError.refused(refusal) }
        } else {
            guard let seconds = form.integer("seconds", in: 1...604_800) else { throw DashboardProblem.notFound }
            _ = try await service.apply(ClockRequest(key(id), to: nil, advancedBy: seconds))
        }
        try await desk.note("leaderboard.\(action)", id, in: project!)
        return dashboard.redirect(to: "\(home)/leaderboards/\(Form.encoded(id))/contest?done=\(action)")
    }

    private func setBuild(isRefused: Bool, on id: String) async throws {
        guard let build = isRefused ? form.trimmed("build") : form["build"] else {
            throw DashboardProblem(422, "Name the build.")
        }
        var definition = try await service.describe(key(id)).value.definition
        definition.contest.builds.refused.removeAll { $0 == build }
        if isRefused { definition.contest.builds.refused.append(build) }
        _ = try await service.update(key(id), definition, replacing: definition.version)
    }

    /// Says so.
    func contestDone(on id: String) -> HTML? {
        switch query["done"] {
        case "refuse-build": toast("\(id) refuses scores of that build from now on.")
        case "allow-build": toast("\(id) takes scores of that build again.")
        case "fill": toast("Made-up players have sent their scores.")
        case "advance": toast("The clock of \(id) has moved on.")
        default: nil
        }
    }
}
