import AdminUseCases
import ControlPlane
import Formats
import HummingbirdCore
import Leaderboards
import PageParts
import UseCases

extension ProtectionPage {
    var settings: HTML {
        let mistake = mistake(if: form["do"] == "save")
        let binder = FormBinder(mistake.typed, showing: mistake.problem?.fields ?? [])
        let fields = binder.capture { binder.locked(if: !mayChange) { _ = Self.bind(project.settings, binder) } }
        let save: HTML? = mayChange ? "<p class=\"acts\"><button class=\"button first\">Save</button></p>" : nil
        return
            "<form class=\"editor\" method=\"post\" action=\"\(address)\">\(hiddenInputs([("do", "save")]))\(fields)\(save)</form>"
    }

    /// Renders the fields, and returns a patch with those that were changed. Fields have the names of their settings.
    private static func bind(_ old: ProjectSettings, _ binder: FormBinder) -> JSONValue {
        var (patch, sessions): (JSONValue, JSONValue) = ([:], [:])
        func toggle(_ field: String, _ label: String, _ old: Bool, off: String, on: String, in patch: inout JSONValue) {
            var new = old
            binder.toggle(field, label, &new, off: off, on: on)
            if new != old { patch.add(field, .boolean(new)) }
        }
        func rate(_ field: String, _ label: String, _ old: Rate?, empty: String, in patch: inout JSONValue) {
            var new = old
            binder.input(field, label, &new, .rate, hint: "If empty: \(empty).")
            if new != old { patch.add(field, new?.json ?? .null) }
        }
        binder.section(
            "Fair shares",
            "Each player and address gets only a share of your plan’s requests, scores, live boards and storage, and your servers keep a reserve."
        ) {
            toggle("fair_shares", "Fair shares are", old.hasFairShares, off: "Off", on: "On", in: &patch)
        }
        binder.section(
            "Guests", "Anybody with your publishable key can become a guest. Existing guests always keep playing."
        ) {
            toggle(
                "guests", "New guests are", old.sessions?.allowsGuests ?? true, off: "Refused", on: "Welcome",
                in: &sessions)
            rate(
                "guest_rate", "New guests from one address", old.sessions?.guestRate, empty: "60 per hour",
                in: &sessions)
        }
        binder.section("Rates", "Your own limits on requests, such as “5 per second” or “60 per minute, 20 at once”.") {
            let share = old.hasFairShares ? "a fair share" : "no limit of its own"
            rate("user_rate", "One player", old.userRate, empty: share, in: &patch)
            rate("address_rate", "One address", old.addressRate, empty: share, in: &patch)
            rate("key_rate", "One key", old.keyRate, empty: "no limit of its own", in: &patch)
            rate("rate", "The whole project", old.rate, empty: "your plan’s rate", in: &patch)
        }
        binder.section(
            "Authoritative leaderboards",
            "These take scores only from your servers, with a secret key. Players can still read them."
        ) {
            var new = old.authoritativeLeaderboards
            binder.wide {
                binder.input(
                    "authoritative_leaderboards", "Leaderboard IDs", &new, .names,
                    hint: "Separate them with commas. ranked-* means all that begin with ranked-.")
            }
            if new != old.authoritativeLeaderboards { patch.add("authoritative_leaderboards", .strings(new)) }
        }
        if sessions != [:] { patch.add("sessions", sessions) }
        return patch
    }

    static func submit(_ context: RequestContext) async throws -> Response {
        let (action, old) = (context.form["do"] ?? "", context.project.settings)
        let patch: JSONValue
        switch action {
        case "share": patch = ["fair_shares": .boolean(true)]
        case "deny", "allow":
            let address = context.form.trimmed("address") ?? ""
            let others = old.deniedAddresses.filter { $0 != address }
            patch = ["denied_addresses": .strings(others + (action == "deny" ? [address] : []))]
        case "save":
            let binder = FormBinder(context.form)
            patch = bind(old, binder)
            guard binder.failures.isEmpty else { throw refusal(of: binder.failures) }
        default: throw AdminProblem.notFound
        }
        // A patch replaces whole lists, so it only applies to the version that they were read from.
        var call = context.call
        call.version = context.project.version
        do {
            _ = try await context.admin.configureProject(context.project.id, by: patch, call)
        } catch let problem as AdminProblem where !problem.fields.isEmpty {
            throw refusal(of: problem.fields)
        }
        return .redirect(to: "\(context.home)/protection?done=\(action)")
    }

    private static func refusal(of fields: [DefinitionProblem]) -> AdminProblem {
        var problem = AdminProblem(.invalidFields, fields[0].message)
        problem.fields = fields.map {
            DefinitionProblem(field: String($0.field.prefix { $0 != "[" }), code: $0.code, message: $0.message)
        }
        return problem
    }
}

extension JSONValue {
    fileprivate mutating func add(_ name: String, _ value: JSONValue) {
        if case .object(let members) = self, case .object(let new) = [name: value] as JSONValue {
            self = .object(members + new)
        }
    }
}

extension FieldFormat<Rate?> {
    private static let periods = ["second": 1, "minute": 60, "hour": 3600, "day": 86_400]

    /// `60 per minute, 20 at once`. Without the second part, all may come at once.
    fileprivate static var rate: Self {
        Self(text: { $0.map(words) ?? "" }, parse: { $0.isEmpty ? nil : try rate(in: $0) })
    }

    private static func words(for rate: Rate) -> String {
        let period = periods.first { $0.value == rate.seconds }?.key ?? "\(rate.seconds) seconds"
        return "\(rate.requests) per \(period)" + (rate.burst == rate.requests ? "" : ", \(rate.burst) at once")
    }

    private static func rate(in text: String) throws -> Rate {
        func number(_ digits: Substring) -> Int { ClientNumber.integer(digits, in: 1...10_000_000) ?? 0 }
        if text.utf8.count < 100,
            let match = text.lowercased().wholeMatch(
                of: /(\d+) *(?:per|an?|\/) *(\d+)? *([a-z]+?)s?(?:,? +(\d+) at once)?/),
            let period = periods[String(match.3)],
            case let rate = Rate(
                requests: number(match.1), seconds: period * number(match.2 ?? "1"), burst: number(match.4 ?? match.1)),
            rate.isValid
        {
            return rate
        }
        throw AdminProblem(
            .invalidFields, "Write a rate like “5 per second” or “60 per minute, 20 at once”, for at most a day.")
    }
}
