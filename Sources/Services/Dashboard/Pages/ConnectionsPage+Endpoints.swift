import ControlPlane
import Feeds
import HummingbirdCore
import Leaderboards
import PageParts

/// Where do events go, and do they arrive?
extension Visit {
    private static let choices = [
        (types: "season.closed", words: "Ended seasons"), (types: "leader.changed", words: "New leaders"),
        (types: "", words: "Everything"),
    ]

    /// Endpoints that get nothing, although nobody wanted that.
    func pausedEndpoints() async throws -> [EndpointGlance] {
        guard let project, !project.settings.endpoints.isEmpty else { return [] }
        return try await (desk.endpoints(of: project.id) ?? []).filter { endpoint in
            endpoint.standing.pause.map { $0.reason != .asked } ?? false
        }
    }

    /// A title if something doesn't arrive.
    func trouble(among endpoints: [EndpointGlance]) -> HTML? {
        let troubled = endpoints.filter { $0.standing.pause != nil || $0.standing.failingSince != nil }
        guard let first = troubled.first else { return nil }
        return troubled.count == 1
            ? "<strong>\(first.place)</strong> gets no events. Everything else works."
            : "<strong>\(Words.first(troubled.count)) addresses</strong> get no events."
    }

    func waiting(_ endpoints: [EndpointGlance]) -> HTML? {
        let count = endpoints.reduce(0) { $0 + ($1.counts[.waiting] ?? 0) }
        guard count > 0, trouble(among: endpoints) != nil else { return nil }
        return
            "<p class=\"also\">Nothing is lost: <strong>\(Words.count(count, "event"))</strong> \(count == 1 ? "is" : "are") waiting, and will be sent in order.</p>"
    }

    func endpoints(_ endpoints: [EndpointGlance]) -> HTML {
        let troubled = endpoints.filter { $0.standing.pause != nil || $0.standing.failingSince != nil }
        let cases: [HTML] = troubled.map(article)
        let rows: [HTML] = endpoints.filter { $0.standing.pause == nil && $0.standing.failingSince == nil }.map {
            let all = $0.counts.values.reduce(0, +)
            let took = $0.usualMilliseconds.map { "\($0) ms" } ?? ""
            return """
                <tr><th scope="row"><a href="\(home)/connections/\($0.endpoint.id.text)">\($0.place)</a></th><td class="extra">\($0.gets)</td>\
                <td class="num">\(Words.number($0.counts[.delivered] ?? 0)) of \(Words.number(all))</td><td class="num extra">\(took)</td></tr>
                """
        }
        let table: HTML? =
            rows.isEmpty
            ? nil
            : """
            <table class="list"><thead><tr><th scope="col">Address</th><th scope="col" class="extra">Gets</th><th scope="col" class="num">Last 7 days</th><th scope="col" class="num extra">Typically</th></tr></thead>
            <tbody>\(rows)</tbody></table>
            """
        let empty: HTML? =
            endpoints.isEmpty
            ? "<p>Nowhere yet. Your server can hear when a season ends, and <a href=\"/docs/guides/rewards\">hand out the rewards</a>.</p>"
            : nil
        return """
            <section aria-labelledby="told"><h2 id="told">Where events go</h2>\(cases)\(table)\(empty)</section>
            \(mayChange ? newEndpoint() : nil)
            """
    }

    private func article(_ endpoint: EndpointGlance) -> HTML {
        let state: HTML = endpoint.standing.pause == nil ? "failing" : "paused"
        let waiting = endpoint.counts[.waiting] ?? 0
        let resume: HTML =
            endpoint.standing.pause == nil
            ? "Send all now" : waiting == 0 ? "Resume" : "Resume, and send \(waiting == 1 ? "one" : "all \(waiting)")"
        let acts: HTML = """
            <form class="acts" method="post" action="\(home)/connections/\(endpoint.endpoint.id.text)">
              <button class="button first" name="do" value="resume">\(resume)</button>
              <button class="button" name="do" value="test">Send a test</button></form>
            """
        return """
            <article class="case"><header><h3><a href="\(home)/connections/\(endpoint.endpoint.id.text)">\(endpoint.place)</a></h3><p><span class="badge bad">\(state)</span></p></header>
              <p class="reason">\(endpoint.reason(now))</p>\(deliveries(Array(endpoint.latest.prefix(3)), of: endpoint))
              \(mayChange ? acts : nil)</article>
            """
    }

    /// - Parameter resends: whether each can be sent again
    func deliveries(_ deliveries: [Delivery], of endpoint: EndpointGlance, resends: Bool = false) -> HTML? {
        if deliveries.isEmpty { return nil }
        let address = "\(home)/connections/\(endpoint.endpoint.id.text)"
        let rows: [HTML] = deliveries.map { delivery in
            let about: HTML? = delivery.leaderboard.isEmpty ? nil : " <small>\(delivery.leaderboard)</small>"
            let tried: HTML =
                delivery.attemptCount == 0
                ? "not yet" : "\(delivery.attemptCount == 1 ? "once" : "\(delivery.attemptCount) times")"
            let took = delivery.last.map { "\($0.milliseconds) ms" } ?? ""
            let again: HTML? =
                resends
                ? "<td class=\"act\">\(button("Send again<span class=\"unseen\"> \(delivery.type)</span>", to: address, [("do", "retry"), ("event", delivery.event)], kind: "quiet"))</td>"
                : nil
            return """
                <tr><th scope="row"><a href="\(address)?event=\(Form.encoded(delivery.event))"><code>\(delivery.type)</code></a>\(about)</th>\
                <td class="extra">\(Words.whenShort(delivery.queuedAt, now)), \(tried)</td><td>\(delivery.last?.words)</td><td class="num extra">\(took)</td>\(again)</tr>
                """
        }
        let act: HTML? = resends ? "<th scope=\"col\" class=\"act\"><span class=\"unseen\">Action</span></th>" : nil
        return """
            <table class="list tight"><thead><tr><th scope="col">Event</th><th scope="col" class="extra">Tried</th><th scope="col">Answer</th><th scope="col" class="num extra">Took</th>\(act)</tr></thead>
            <tbody>\(rows)</tbody></table>
            """
    }

    private func newEndpoint() -> HTML {
        let mistake = mistake(if: form.has("url"))
        let chosen = mistake.isMade ? mistake.typed["types"] ?? "" : Self.choices[0].types
        let options: [HTML] = Self.choices.map {
            "<option value=\"\($0.types)\"\($0.types == chosen ? " selected" : "")>\($0.words)</option>"
        }
        return """
            <section aria-labelledby="endpoint"><h2 id="endpoint">Send events to another address</h2>
              <form class="inline" method="post" action="\(home)/connections">
                <div class="input\(mistake.mark)"><label for="url">Address</label>
                <input id="url" name="url" type="url" value="\(mistake.typed["url"] ?? "")" placeholder="https://hooks.example.com/laurel" required maxlength="2000" autocomplete="off"\(mistake.state())>\(mistake.message)</div>
                <div class="input"><label for="of">Send</label><select id="of" name="types">\(options)</select></div>
                <button class="button">Add</button></form></section>
            """
    }

    func makeEndpoint() async throws -> Response {
        guard let project else { throw DashboardProblem.notFound }
        guard let url = form.trimmed("url") else { throw DashboardProblem(422, "Give the address of your server.") }
        let choice = form["types"] ?? ""
        guard Self.choices.contains(where: { $0.types == choice }) else { throw DashboardProblem.notFound }
        let types = choice.isEmpty ? [] : [choice]
        do {
            let secret = try await desk.makeEndpoint(url, types, in: project.id)
            return try await page(showing: (url, secret))
        } catch let problem as DashboardProblem where problem.status == 422 {
            throw DashboardProblem(422, String(problem.words.trimmingPrefix("url: ")))
        }
    }
}
