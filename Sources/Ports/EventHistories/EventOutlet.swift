package import Events

/// Where events go for programs of others.
package protocol EventOutlet: Sendable {
    /// Makes what is missing, so that programs can begin to read before there are events.
    func open() async throws(FeedError)

    /// The place behind a project's last published events, as far as the outlet remembers it.
    func place(of project: String) async throws(FeedError) -> OutletPlace?

    /// Publishes a project's next events, all or none of them, together with the place behind them.
    ///
    /// Returns false if another node has published since the last call: then nothing happened.
    func publish(
        _ events: [EventDocument], of project: String, upTo place: OutletPlace
    ) async throws(FeedError) -> Bool
}

/// Knows which projects have events that weren't published yet. It is part of a history.
package protocol PublicationStore: Sendable {
    /// The projects with newer events, and up to where they were published.
    func unpublished() async throws(FeedError) -> [String: OutletPlace]

    func notePublished(_ places: [String: OutletPlace]) async throws(FeedError)
}
