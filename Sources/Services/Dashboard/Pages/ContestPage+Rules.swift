import Formats
import Leaderboards
import NodeCalls
import PageParts
import ShardModel
import UseCases

/// The conditions for prizes, and the dates of events.
extension ContestPage {
    var prizeRules: HTML? {
        let contest = definition.contest
        var sentences = contest.rewards.compactMap { reward in
            reward.minimumScore.map {
                "The reward \(reward.name) needs a score of \(definition.formatter().exact($0)) or better."
            }
        }
        sentences += contest.rewards.filter { $0.scope != .leaderboard }.map {
            "The reward \($0.name) is won\($0.scopeInWords)."
        }
        if let minimum = contest.tournament?.leagues?.minimumScore {
            sentences.append("Promotion needs a score of \(definition.formatter().exact(minimum)) or better.")
        }
        if contest.tournament?.closesAfterDuration == true { sentences.append("A season closes when play ends.") }
        if !contest.rewards.isEmpty, let choice = BoardRules.claimHolds.first(where: { $0.hold == contest.claimHold }) {
            sentences.append("Rewards can be claimed \(choice.words).")
        }
        if sentences.isEmpty { return nil }
        let warnings: [HTML] = definition.warnings().map { "<p class=\"error\">\($0.message)</p>" }
        let edit: HTML? = mayChange ? "<p><a href=\"\(boardPath)/definition#rewards\">Edit the rewards</a></p>" : nil
        return "<section><h2>Prize rules</h2>\(warnings)<p>\(sentences.joined(separator: " "))</p>\(edit)</section>"
    }

    /// One for each window with fixed dates that isn't final.
    var eventForms: [HTML] {
        definition.windows.compactMap { window in
            guard mayChange, case .fixed(let from, let until) = window.schedule,
                definition.time(at: now) < until.advanced(by: window.grace)
            else { return nil }
            return eventForm(window.name, from: from, until: until)
        }
    }

    private func eventForm(_ window: String, from: Timestamp, until: Timestamp) -> HTML {
        let mistake = mistake(if: form["do"] == "move-event" && form["window"] == window)
        func input(_ name: String, _ label: String, _ time: Timestamp) -> HTML {
            """
            <div class="input"><label for="\(name)-\(window)">\(label) (UTC)</label>\
            <input type="datetime-local" step="any" id="\(name)-\(window)" name="\(name)" value="\(mistake.typed[name] ?? String(time.description.dropLast()))" required></div>
            """
        }
        return """
            <section><h2>Dates of \(window)</h2>
              <form class="stack" method="post" action="\(boardPath)"><input type="hidden" name="do" value="move-event">
                <input type="hidden" name="window" value="\(window)"><input type="hidden" name="version" value="\(String(definition.version))">
                \(mistake.message)\(input("from", "Start", from))\(input("until", "End", until))
                <p class="small soft">You can change the start until the first score is submitted.</p>
                <p class="acts"><button class="button">Reschedule event</button></p></form></section>
            """
    }

    static func moveEvent(_ context: RequestContext) async throws {
        let current = try await context.leaderboard().definition
        guard let index = current.windows.firstIndex(where: { $0.name == context.form["window"] }),
            case .fixed = current.windows[index].schedule
        else { throw AdminProblem(.notFound, "There is no such event.") }
        let old = current.windows[index]
        var definition = current
        definition.windows[index] = WindowDefinition(
            name: old.name,
            schedule: .fixed(from: try context.form.time("from"), until: try context.form.time("until")),
            timeZone: old.timeZone, grace: old.grace, keepingSnapshots: old.snapshotsKept)
        let version = ClientNumber.opaque(context.form["version"], as: UInt32.self)
        do {
            try await context.actions.change(
                context.id, from: current, to: definition, ifVersion: version, by: context.principal)
        } catch ServiceError.refused(.immutable) {
            throw AdminProblem(
                .invalidFields, "You can’t change the start after the first score, or the end after the event is over.")
        }
    }
}

extension Form {
    /// The value of a `datetime-local` field, as UTC.
    func time(_ name: String) throws -> Timestamp { try FieldFormat.time(in: .utc).parse(trimmed(name) ?? "") }
}
