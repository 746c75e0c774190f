import Events
import Leaderboards
import PageParts
import ShardModel

/// Rows of a ranking, in the form in which board.js makes them, too.
enum BoardRows {
    /// - Parameter x: where the chart shows it, in percent
    static func row(_ entry: Entry, _ format: ScoreFormat, isOwn: Bool = false, isTotal: Bool = false, x: Double? = nil)
        -> HTML
    {
        let name = EventDocument.text(of: entry.user)
        let rank = entry.rank.number
        let place: HTML = rank <= 3 ? "<span class=\"medal m\(rank)\">\(rank)</span>" : "\(Words.number(rank))"
        let at: HTML? = x.map { " data-x=\"\(Charts.short($0))\"" }
        let labels = [entry.details?.fields.tag, entry.details?.fields.country].compactMap(\.self)
        let details: HTML? =
            labels.isEmpty ? nil : "<small class=\"profile\" dir=\"auto\">\(labels.joined(separator: " · "))</small>"
        return """
            <tr data-user="\(name)" class="\(isOwn ? "own" : "")"\(at)><td class="place">\(place)</td><th scope="row"><bdi>\(entry.name ?? GuestLabel.text(for: name))</bdi>\(details)</th><td class="num score">\(format.cell(entry.score, isTotal: isTotal))</td></tr>
            """
    }
}
