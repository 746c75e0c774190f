import Leaderboards
import PageParts

extension DefinitionFields {
    func runs(_ rule: inout RunRule?, _ windows: References) {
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
                verification(&rule.verification)
            }
            guard let rule else { return [] }
            let verifier = rule.verification.map { $0.verifier == .server ? "your server" : "a moderator" }
            return [
                rule.isRequired ? "Tickets required" : "Tickets optional", verifier.map { "Verified by \($0)" } ?? "",
            ]
        }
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
