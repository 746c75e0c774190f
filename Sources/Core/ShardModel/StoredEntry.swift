package import Leaderboards

/// Names a season of a leaderboard. Where it is optional, nil is the all-time ranking.
package struct SeasonName: Hashable, FieldCoded {
    package var window: String
    package var id: String

    package init(window: String, id: String) { (self.window, self.id) = (window, id) }

    package static let layout = Layout(Self.init, .text(\.window), .text(\.id))
}

/// Everything that one ranking stores for one member.
package struct StoredEntry: Hashable, FieldCoded {
    package var score: Score
    package var at: Timestamp
    /// A JSON object, or empty.
    package var metadata: [UInt8]
    /// The value of each dimension, empty for none.
    package var values: [[UInt8]]

    package init(score: Score, at: Timestamp, metadata: [UInt8] = [], values: [[UInt8]] = []) {
        (self.score, self.at, self.metadata, self.values) = (score, at, metadata, values)
    }

    package static let layout = Layout(
        Self.init, .value(\.score), .time(\.at), .bytes(\.metadata), .list(\.values, of: .bytes(\.self)))
}
