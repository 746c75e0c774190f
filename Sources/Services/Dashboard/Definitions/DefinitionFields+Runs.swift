import Leaderboards
import PageParts

extension DefinitionFields {
    func runs(_ rule: inout RunRule?, _ tournament: inout Tournament?, _ windows: References, _ levels: References) {
        let list = FormBinder.List(field: fieldName(.runs), title: "Run tickets", blanks: [("Turn on runs", RunRule())])
        form.card("Verified runs", "Give each run a ticket and a seed, and check the best before they are ranked.") {
            form.optional(list, &rule) { rule in
                form.toggle("required", "Tickets are", &rule.isRequired, off: "optional", on: "required")
                form.input("ticket_seconds", "A ticket lasts", &rule.ticketSeconds, .span, hint: "Such as 30m.")
                form.select(
                    "seed", "The seed changes", &rule.seed,
                    [("fresh", .fresh, "with each run"), ("season", .season, "with each season")])
                var name = rule.window ?? windows.first?.1 ?? ""
                if rule.seed == .season { window(&name, among: windows) }
                rule.window = rule.seed == .season ? name : nil
                form.shown(if: rule.seed == .season) { sharedSeed(&rule.options, levels) }
                if rule.seed != .season { (rule.options.withholdsRecordings, rule.options.dimension) = (false, nil) }
                attempts(&rule, &tournament)
                form.input(
                    "penalty_seconds", "Seconds of penalties", &rule.options.penaltySeconds, .count,
                    hint: "How far a time may exceed the real time of its run.")
                verification(&rule.verification)
            }
            guard let rule else { return [] }
            let verifier = rule.verification.map { $0.verifier == .server ? "your server" : "a moderator" }
            return [
                rule.isRequired ? "Tickets required" : "Tickets optional", verifier.map { "Verified by \($0)" } ?? "",
            ]
        }
    }

    private func sharedSeed(_ options: inout RunRule.Options, _ levels: References) {
        form.select(
            "recordings", "Others can read a recording", &options.withholdsRecordings,
            [("no", false, "at once"), ("yes", true, "after its season")],
            hint: "If they can at once, anybody can send the leader’s solution as their own.")
        form.shown(if: !levels.isEmpty) {
            let choices: [FormBinder.Choice<String?>] = [("", nil, "no")] + levels.map { ($0.0, $0.1, "of \($0.2)") }
            form.select("dimension", "Each season is a level", &options.dimension, choices)
        }
    }

    /// A new daily challenge gets its single attempt without the tournament's own card.
    private func attempts(_ rule: inout RunRule, _ tournament: inout Tournament?) {
        if tournament?.attempts != nil {
            return form.select(
                "attempt", "An attempt is used", &rule.options.usesAttemptAtStart,
                [("no", false, "by the score"), ("yes", true, "when the run starts")],
                hint: "If only the score uses it, players can quit a bad run for free.")
        }
        rule.options.usesAttemptAtStart = false
        guard !exists, tournament == nil, let window = rule.window else { return }
        form.toggle(
            "single", "Attempts in each season", &rule.options.usesAttemptAtStart, off: "unlimited",
            on: "one, used when the run starts")
        guard rule.options.usesAttemptAtStart else { return }
        tournament = Tournament(window: window)
        tournament?.attempts = 1
    }

    private func verification(_ verification: inout RunRule.Verification?) {
        let list = FormBinder.List(
            field: "verify", title: "Verification", blanks: [("Add verification", RunRule.Verification())])
        form.optional(list, &verification) { rule in
            form.select(
                "by", "Verified by", &rule.verifier,
                [("server", .server, "your server"), ("moderator", .moderator, "a moderator")])
            limit("top", "Ranks to verify", &rule.topCount, hint: "Leave blank to verify all.")
            form.input("wait_seconds", "Waiting runs expire after", &rule.waitSeconds, .span, hint: "Such as 3d.")
        }
    }
}
