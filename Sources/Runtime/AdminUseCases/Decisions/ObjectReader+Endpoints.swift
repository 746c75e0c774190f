import ControlPlane
import EventHistories
import Events
import ShardModel
package import UseCases

extension EndpointEdit {
    package static let typeNames: [String] =
        EventType.listed.filter { !$0.isOutcome }.map(\.name) + TopEntry.types + Notice.Kind.allCases.map(\.rawValue)
        + [WebhookEndpoint.runType]
}

extension ObjectReader {
    package var eventTypes: [String]? {
        let names = EndpointEdit.typeNames
        return texts("types", countMax: names.count) { text in
            if names.contains(text) { return nil }
            if EventType(name: text)?.isOutcome == true {
                return "Scores aren't sent, since there are so many. Programs read them from GET /v1/events."
            }
            return "One of \(names.joined(separator: ", ")) is allowed."
        }
    }

    package func endpointEdit(isNew: Bool) -> EndpointEdit {
        var edit = EndpointEdit()
        if isNew || has("url") { edit.url = text("url", byteCount: 1...2000, required: true) ?? "" }
        edit.format = choice("format", of: WebhookEndpoint.Format.self)
        edit.types = eventTypes
        if has("leaderboards") { edit.leaderboards = .some(patterns("leaderboards")) }
        edit.isOrdered = has("ordered") ? flag("ordered") : nil
        edit.topCount = integer("top", in: 1...1000).map { Int($0) }
        return edit
    }
}
