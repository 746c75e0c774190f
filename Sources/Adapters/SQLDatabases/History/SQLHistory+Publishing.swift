package import EventHistories
import Leaderboards

extension SQLHistory: PublicationStore {
    package func unpublished() async throws(FeedError) -> [String: OutletPlace] {
        let places = try await select(
            "SELECT project, published_turn, published_number, published_rare_turn, published_rare_number"
                + " FROM history_projects WHERE (turn, number) > (published_turn, published_number)"
        ) { row throws(SQLError) in (try row.text(), try OutletPlace(&row)) }
        return Dictionary(places) { $1 }
    }

    package func notePublished(_ places: [String: OutletPlace]) async throws(FeedError) {
        try await write { (connection) throws(SQLError) in
            // In the feed's order, to avoid a deadlock.
            for (project, place) in places.sorted(by: { $0.key < $1.key }) {
                try connection.run(
                    "UPDATE history_projects SET published_turn = $1, published_number = $2,"
                        + " published_rare_turn = $3, published_rare_number = $4 WHERE project = $5",
                    place.values + [.text(project)])
            }
        }
    }
}

extension OutletPlace {
    init(_ row: inout SQLRow) throws(SQLError) { self.init(try row.place(), rare: try row.place()) }

    var values: [SQLValue] { [all.turn, all.number, rare.turn, rare.number].map(SQLValue.integer) }
}
