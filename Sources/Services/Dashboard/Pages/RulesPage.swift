import HummingbirdCore
import Leaderboards
import NodeCalls
import PageParts
import Sharding

/// What if other rules held from now on?
extension Visit {
    func rulesPage(_ id: String) async throws -> Response {
        let definition = try await service.describe(key(id)).value.definition
        let current = BoardRules(of: definition)
        var wanted = current
        var mistake: DashboardProblem?
        let refused = self.mistake(if: form["do"] == "change")
        let typed = refused.isMade ? refused.typed : query
        if refused.isMade || query["see"] != nil {
            do throws(DashboardProblem) { wanted = try BoardRules(typed, for: definition) } catch { mistake = error }
        }
        let complaint: HTML? = refused.message ?? mistake.map { "<p class=\"error\" role=\"alert\">\($0.words)</p>" }
        let changes = current.changes(to: wanted)
        let address = "\(home)/leaderboards/\(Form.encoded(id))"
        // After a mistake, the fields keep what was typed.
        let filled: [(String, String)] = wanted.fields.map {
            ($0.name, mistake == nil ? $0.value : typed[$0.name] ?? "")
        }
        let values = Dictionary(uniqueKeysWithValues: filled)
        func input(_ name: String, _ label: HTML, _ hint: HTML) -> HTML {
            """
            <div class="input"><label for="\(name)">\(label)</label><input id="\(name)" name="\(name)" inputmode="decimal" value="\(values[name] ?? "")" autocomplete="off" aria-describedby="\(name)-hint"><p class="hint" id="\(name)-hint">\(hint)</p></div>
            """
        }
        let title: HTML =
            changes.isEmpty
            ? "What should <strong>hold</strong> on \(id)?"
            : "<strong>\(Words.first(changes.count)) \(changes.count == 1 ? "thing" : "things")</strong> would change on \(id)."
        let html = frame(
            "Rules of \(id)", in: "Leaderboards",
            """
            <header class="field"><div class="wide">
              <p class="when"><a href="\(home)/leaderboards">Leaderboards</a> / <a href="\(address)">\(id)</a></p>
              <h1 class="say">\(title)</h1>
              <p class="also">What decides the order stays as it is: \(definition.inShort). Or <a href="\(address)/replay">rank all scores again</a>.</p></div>
            </header>
            <div class="wide page split">
              <section aria-labelledby="rules"><h2 id="rules" class="unseen">Rules</h2>
                <form class="stack" action="\(address)/rules"><input type="hidden" name="see" value="1">\(complaint)
                  \(input("lowest", "The lowest possible score", "Leave it empty for no limit. Scores that are there already stay."))
                  \(input("highest", "The highest possible score", "A player who sends more has cheated, or found a mistake."))
                  \(input("idle", "Days without a score until somebody leaves the board", "Empty: everybody stays."))
                  \(input("seasons", "How many past seasons are kept", "Empty: all of them."))
                  <p class="acts"><button class="button\(changes.isEmpty ? " first" : "")">See what would change</button></p></form></section>
              <div class="beside">\(proposal(changes, wanted, definition.version, address))
                <section><h2>Not needed any more?</h2><p><a class="button danger" href="#delete">Delete \(id)…</a></p></section></div>
            </div>
            \(deletion(id, address))
            """)
        return dashboard.page(html, status: mistake?.status ?? 200)
    }

    private func proposal(_ changes: [String], _ wanted: BoardRules, _ version: UInt32, _ address: String) -> HTML? {
        if changes.isEmpty { return nil }
        let items: [HTML] = changes.map { "<li>\($0)</li>" }
        let fields = wanted.fields.map { ($0.name, $0.value) } + [("do", "change"), ("version", String(version))]
        return """
            <section><h2>What would change</h2><ul class="stack">\(items)</ul>\
            <p class="acts">\(button("Do it", to: address, fields, kind: "button first"))</p></section>
            """
    }

    /// The fragment in the form's address opens the dialog again after a refusal.
    private func deletion(_ id: String, _ address: String) -> HTML {
        let mistake = mistake(if: form["do"] == "delete")
        return """
            <dialog id="delete" class="dialog" aria-labelledby="delete-title">
              <form method="post" action="\(address)#delete"><input type="hidden" name="do" value="delete">
                <h2 id="delete-title">Delete \(id) for good?</h2>
                <p>All its scores and past seasons go with it. Nobody can bring them back.</p>
                <div class="input\(mistake.mark)"><label for="sure">Type its name to be sure</label><input id="sure" name="sure" value="\(mistake.typed["sure"] ?? "")" required autocomplete="off" spellcheck="false"\(mistake.state())>\(mistake.message)</div>
                <p class="acts"><button class="button danger first">Delete it</button> <a class="button" href="#main" data-close>Keep it</a></p></form>
            </dialog>
            """
    }

    // MARK: Changing

    func changeLeaderboard(_ id: String) async throws -> Response {
        switch form["do"] {
        case "hide", "show": return try await hideOrShow(on: id)
        case "change": return try await changeRules(of: id)
        case "publish", "unpublish": return try await setPublic(form["do"] == "publish", id)
        case "end": return try await endSeason(of: id)
        case "replay", "adopt-replay", "undo-replay", "drop-replay": return try await changeReplay(of: id)
        case "refuse-build", "allow-build", "advance", "fill": return try await changeContest(of: id, form["do"] ?? "")
        case "delete":
            guard form["sure"] == id else {
                throw DashboardProblem(422, "The name that you typed isn’t \(id), so nothing was deleted.")
            }
            _ = try await service.delete(key(id))
            try await desk.note("leaderboard.delete", id, in: project!)
            return dashboard.redirect(to: "\(home)/leaderboards")
        default: throw DashboardProblem.notFound
        }
    }

    private func changeRules(of id: String) async throws -> Response {
        let definition = try await service.describe(key(id)).value.definition
        let old = BoardRules(of: definition)
        let new = try BoardRules(form, for: definition)
        // Undoing takes any version; what somebody has looked at must still be what changes.
        let version = form["version"].flatMap { UInt32($0) } ?? definition.version
        _ = try await service.update(key(id), new.applied(to: definition), replacing: version)
        try await desk.note("leaderboard.change", id, in: project!)
        let was = old.fields.map { "\($0.name)=\(Form.encoded($0.value))" }.joined(separator: "&")
        return dashboard.redirect(to: "\(home)/leaderboards/\(Form.encoded(id))?done=change&\(was)")
    }

    /// Says so, and has the rules as they were.
    func changeDone(on id: String, _ address: String) -> HTML? {
        guard query["done"] == "change" else { return nil }
        let old = ["lowest", "highest", "idle", "seasons"].map { ($0, query[$0] ?? "") }
        return toast("The new rules hold on \(id).", undo: button("Undo", to: address, old + [("do", "change")]))
    }
}
