import ControlPlane
import EventHistories
import Events
import Formats
import Leaderboards
import ShardModel

extension WebhookEndpoint {
    /// The types of the history's events that are read for it.
    var eventTypes: Set<EventType> { EventType.behind(messageTypes: types, forChat: format != .standard) }
}

extension Delivery {
    /// Like `all`, with a leader's records, and without what a channel would hear twice or never wants.
    static func forChat(
        of event: EventDocument, at place: EventPlace, to key: EndpointKey, _ endpoint: WebhookEndpoint,
        queuedAt: Timestamp
    ) -> [Delivery] {
        func delivery(_ id: String, _ type: String) -> Delivery {
            Delivery(of: id, type, about: event.leaderboard, user: event.user, to: key, at: place, queuedAt: queuedAt)
        }
        guard event.type.isOutcome else {
            return event.parsedDetails.flatMap { Announcement.reasonToSkip(type: event.type.name, $0) } == nil
                ? [delivery(event.id, event.type.name)] : []
        }
        let lead: EventType = event.type.isScore ? .leaderChanged : .levelLeaderChanged
        let hasLeads = endpoint.types.contains(lead.name)
        return TopEntry.all(in: event, count: endpoint.topCount, withRecords: true)
            .filter { !(hasLeads && $0.takesLead) }.map { delivery($0.id, $0.type) }
    }
}
