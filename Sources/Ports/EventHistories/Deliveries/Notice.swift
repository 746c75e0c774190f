import Events
package import Formats
package import Leaderboards

/// Something that webhooks tell although no record of the log has it.
package struct Notice: Hashable, Sendable {
    package enum Kind: String, CaseIterable, Sendable {
        case endpointDisabled = "endpoint.disabled"
        case reviewOpened = "review.opened"
        case budgetReached = "budget.reached"
        case limitReached = "limit.reached"
    }

    /// Stores notices for the endpoints that want them. Posting a notice again changes nothing.
    package typealias Post = @Sendable ([Notice]) async throws -> Void

    package var kind: Kind
    package var id: String
    package var project: String
    package var at: Timestamp
    /// An object. Its members `leaderboard` and `user` say what the notice is about.
    package var data: JSONValue

    package init(_ kind: Kind, id: String, project: String, at: Timestamp, data: JSONValue) {
        self.kind = kind
        self.id = id
        self.project = project
        self.at = at
        self.data = data
    }

    package func delivery(to endpoint: String) -> Delivery {
        var delivery = Delivery(
            of: id, kind.rawValue, about: text("leaderboard") ?? "", user: text("user"),
            to: EndpointKey(project: project, id: endpoint), at: nil, queuedAt: at)
        delivery.details = String(data.description.dropFirst().dropLast())
        return delivery
    }

    package func text(_ name: String) -> String? { data.string(at: name) }
}
