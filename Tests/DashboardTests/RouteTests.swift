import PageParts
import Testing

@testable import Dashboard

@Suite struct RouteTests {
    private func match(_ pattern: String, form: Form? = nil) -> Route.Match? {
        Route.match(pattern.replacing("*", with: "race").split(separator: "/").map { String($0) }[...], form: form)
    }

    @Test("No route shadows another page or its forms")
    func everyRoute() throws {
        for route in Route.all {
            let shown = try #require(match(route.get))
            #expect("\(shown.page)" == "\(route.page)")
            #expect(shown.id == (route.get.contains("*") ? "race" : ""))
            guard let target = route.post else { continue }
            for action in route.actions ?? [""] {
                let posted = try #require(match(target, form: Form("do=\(action)")))
                #expect("\(posted.page)" == "\(route.page)")
                #expect(posted.acceptsForm)
            }
        }
    }

    @Test("A form is accepted only at its target, and an unknown path matches nothing")
    func misses() {
        #expect(match("/leaderboards/*/rules", form: Form("do=delete"))?.acceptsForm == false)
        #expect(match("/leaderboards/*/rules/more")?.id == nil)
        #expect(match("/nothing", form: Form())?.id == nil)
    }
}
