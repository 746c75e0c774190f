import ControlPlane
import Events
import ShardModel

extension WebhookEndpoint {
    /// The types of the history's events that are read for it.
    var eventTypes: Set<EventType> { EventType.behind(messageTypes: types) }
}
