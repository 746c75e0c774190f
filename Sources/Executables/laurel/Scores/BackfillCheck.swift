import Formats
import Importers
import Leaderboards

/// Warns before an import that spans more past seasons than a window can have open.
struct BackfillCheck {
    let id: String
    /// The minutes since 1970 in which rows are dated.
    let minutes: Set<Int64>

    func warn(about board: DescribedBoard, _ client: AdminClient) async throws {
        let limit = WindowDefinition.openSeasonCountMax
        guard minutes.count >= limit else { return }
        for window in board.windows ?? [] where window.snapshots == nil {
            let query = [("window", window.name), ("limit", "100")]
            let resets = try await patiently {
                try await client.send(.get, "leaderboards/\(escaped(id))/resets", query: query, expecting: "seasons")
            }
            let count = seasonCount(like: resets[list: "seasons"])
            guard count >= limit else { continue }
            Output.complain(
                "The rows for \(id) span about \(count) seasons of the window \(window.name), and at most \(limit) can be open. "
                    + "Rows for further past seasons are refused: import them from a separate file after 24 hours.")
        }
    }

    /// An estimate from the median length of the coming seasons, since only the server has the calendar.
    private func seasonCount(like seasons: [JSONValue]) -> Int {
        let starts = seasons.compactMap { Timestamp(rfc3339: $0[cell: "begin"]) }.map { $0.milliseconds / 60_000 }
        let lengths = zip(starts.dropFirst(), starts).map { max($0 - $1, 1) }.sorted()
        guard !lengths.isEmpty else { return 0 }
        return Set(minutes.map { (starts[0] - 1 - $0) / lengths[lengths.count / 2] }).count
    }
}
