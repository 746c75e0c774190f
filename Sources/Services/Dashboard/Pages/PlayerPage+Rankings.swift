import AsyncIO
import Events
import Leaderboards
import NodeCalls
import PageParts
import ShardModel

/// Shows a player's rank on each leaderboard and track.
extension PlayerPage {
    private static let trackCountMax = 20

    /// All-time ranks. A track whose ranking is unavailable is left out.
    static func trackStandings(_ context: RequestContext, of user: [UInt8], in list: ScoreList?) async -> [Standing] {
        guard let list else { return [] }
        let tracks = Set(list.scores.flatMap { $0.score.runDimensions ?? [] })
            .sorted { ($0.name, $0.value) < ($1.name, $1.value) }
        let found: [Standing?] = await Array(tracks.prefix(trackCountMax)).concurrentMap { track in
            let ranking = BoardSelector(dimension: track.name, value: track.value)
            guard let page = try? await context.page(of: list.description, ranking, .around(user: user, radius: 0)),
                let entry = page.entries.first
            else { return nil }
            return Standing(board: list.description, page: page, entry: entry, track: track)
        }
        return found.compactMap(\.self)
    }

    var overview: HTML? {
        if standings.isEmpty || isPartial { return nil }
        let count = Words.count(Set(standings.map(\.board.key.id)).count, "leaderboard")
        var times: [Timestamp] = events.filter(\.type.isScore).map(\.at)
        times += scoreList?.scores.map(\.score.receivedAt) ?? []
        let last: HTML? = times.max().map { " Last score recorded \(Words.whenPast($0, now))." }
        return "<p class=\"also\">Ranked on <strong>\(count)</strong>.\(last)</p>"
    }

    var rankings: HTML {
        if standings.isEmpty { return "<p class=\"soft\">No rankings to show.</p>" }
        // The all-time ranking adds nothing during the first season.
        var shown = standings.filter { own in
            own.season != nil
                || !standings.contains {
                    $0.board.key == own.board.key && $0.season != nil && $0.entry.score == own.entry.score
                }
        }
        if let last = shown.lastIndex(where: { $0.board.key.id == scoreList?.board }) {
            shown.insert(contentsOf: trackStandings, at: last + 1)
        }
        let rows: [HTML] = shown.map { standing in
            let scores = shown.filter { $0.board.key == standing.board.key }.map(\.entry.score)
            let score = ScoreFormat(scores, of: standing.board.definition).text(standing.entry.score)
            let total = standing.page.total
            let better = total > 1 ? 100 * (total - standing.page.offset - 1) / (total - 1) : 100
            let changed = standing.entry.updatedAt.map { Words.ago($0, now) } ?? ""
            return """
                <tr>\(heading(of: standing))\
                <td class="num">\(rankBadge(standing.entry.rank.number)) <small>of \(Words.number(total))</small></td>\
                <td class="extra">\(Charts.share(Double(better), of: 100))<small>\(better)%</small></td>\
                <td class="num score">\(score)</td><td class="num extra soft">\(changed)</td></tr>
                """
        }
        return dataTable(
            rows, "Leaderboard", .number("Rank"), .extra("Ahead of"), .number("Score"), .extraNumber("Updated"),
            kind: "list standings")
    }

    private func heading(of standing: Standing) -> HTML {
        let (id, definition) = (standing.board.key.id, standing.board.definition)
        if let track = standing.track {
            let ranking = BoardSelector(dimension: track.name, value: track.value)
            return """
                <th scope="row" class="nested"><a href="\(home)/leaderboards/\(Form.encoded(id))?\(ranking.query)">\
                <bdi>\(track.value)</bdi></a> <small>\(track.name), all time</small></th>
                """
        }
        let season = standing.season ?? (definition.isPlainSet ? "sorted set" : "all time")
        let scope = definition.runDimensions.sorted().map { ", any \($0)" }.joined()
        return "<th scope=\"row\">\(link(toBoard: id)) <small>\(season)\(scope)</small>\(attachmentLink(standing))</th>"
    }

    private func attachmentLink(_ standing: Standing) -> HTML? {
        guard let size = standing.entry.attachmentByteCount else { return nil }
        let address =
            "\(home)/leaderboards/\(Form.encoded(standing.board.key.id))"
            + AttachmentDownload.path(user: name, window: standing.window, season: standing.season)
        return " <small><a href=\"\(address)\" download>Attachment, \(Words.size(size))</a></small>"
    }
}
