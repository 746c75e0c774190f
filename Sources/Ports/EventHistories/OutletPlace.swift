package import Events

/// How far an endpoint or the event stream has got in a project's events. Rare events can be ahead of the others.
///
/// Invariant: `rare` isn't before `all`.
package struct OutletPlace: Hashable, Sendable {
    /// All events up to here were passed on.
    package let all: EventPlace
    /// So were the rare ones up to here.
    package let rare: EventPlace

    package static let start = OutletPlace(.start)

    package init(_ all: EventPlace, rare: EventPlace = .start) {
        self.all = all
        self.rare = max(all, rare)
    }

    /// The events of a page that haven't gone ahead.
    package func remaining(in page: EventPage) -> [(event: EventDocument, place: EventPlace)] {
        zip(page.events, page.places).filter { $1 > rare || $0.type.isBulk }.map { ($0, $1) }
    }

    /// - Parameter isAhead: whether only rare events were read
    package func advanced(to end: EventPlace, isAhead: Bool) -> OutletPlace {
        isAhead ? OutletPlace(all, rare: end) : OutletPlace(end, rare: rare)
    }
}
