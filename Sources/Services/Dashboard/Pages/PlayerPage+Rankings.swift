import AsyncIO
import Events
import Leaderboards
import NodeCalls
import PageParts
import ShardModel

/// Shows a player's rank on each leaderboard and track.
extension PlayerPage {
    static let trackCountMax = 50

    /// The longest-lasting ranks in the overall standings, on the levels of the listed scores, and on the leaderboard's first levels.
    /// A ranking that is unavailable is left out.
    static func trackStandings(
        _ context: RequestContext, of user: [UInt8], on board: LeaderboardDescription?, _ list: ScoreList?,
        countMax: Int = trackCountMax
    ) async -> [Standing] {
        guard let board, !board.definition.runDimensions.isEmpty else { return [] }
        var rankings = (list?.scores ?? []).flatMap { $0.score.runDimensions ?? [] }
            .map { BoardSelector(dimension: $0.name, value: $0.value) }
        var query = LevelQuery(limit: trackCountMax)
        query.user = user
        if let first = try? await context.service.answer(LevelsQuestion(board.key, query)).value {
            rankings += first.rows.filter { $0.own != nil }.map {
                BoardSelector(dimension: first.dimension, value: $0.level.value)
            }
        }
        var seen: Set<BoardSelector> = []
        rankings = rankings.filter { seen.insert($0).inserted }.prefix(countMax).sorted {
            $0.levelChoice < $1.levelChoice
        }
        if board.definition.contest.standings != nil { rankings.insert(BoardSelector().standings, at: 0) }
        let found: [Standing?] = await rankings.concurrentMap { level in
            var ranking = level
            ranking.window = board.definition.longestBoard.window
            guard let page = try? await context.page(of: board, ranking, .around(user: user, radius: 0)),
                let entry = page.entries.first
            else { return nil }
            var label = "Overall standings"
            if let value = ranking.value {
                let name = LevelName(dimension: ranking.dimension, value: value)
                label = (try? await context.service.level(name, of: board.key))?.label ?? value
            }
            return Standing(board: board, page: page, entry: entry, track: (ranking, label))
        }
        return found.compactMap(\.self)
    }

    /// One rank on each other leaderboard that would have no row, because its mix of levels is off.
    static func standInRanks(
        _ context: RequestContext, of user: [UInt8], among standings: [Standing],
        besides listed: LeaderboardDescription?
    ) async -> [Standing] {
        var seen = Set([listed?.key].compactMap(\.self))
        let boards = standings.map(\.board).filter {
            $0.definition.contest.rankingsOff.contains(.scores) && seen.insert($0.key).inserted
        }
        let found: [Standing?] = await boards.concurrentMap {
            await trackStandings(context, of: user, on: $0, nil, countMax: 1).first
        }
        return found.compactMap(\.self)
    }

    /// The title of a level on the leaderboard whose scores are listed, or else its value.
    func label(of level: FeedEvent.Dimension) -> String {
        let tracks = trackStandings.filter { $0.board.key == trackStandings.first?.board.key }.compactMap(\.track)
        return tracks.first { $0.ranking.dimension == level.name && $0.ranking.value == level.value }?.label
            ?? level.value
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
        for track in trackStandings {
            if let last = shown.lastIndex(where: { $0.board.key == track.board.key }) {
                shown.insert(track, at: last + 1)
            }
        }
        shown.removeAll(where: \.isOff)
        let rows: [HTML] = shown.map { standing in
            let scores = shown.filter { $0.board.key == standing.board.key }.map(\.entry.score)
            let ranking = standing.track?.ranking ?? BoardSelector()
            let score = ScoreFormat(scores, of: standing.board.definition.scoring(of: standing.page, in: ranking))
                .cell(standing.entry.score, isTotal: ranking.isStandings)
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
        if let (ranking, label) = standing.track {
            let kind = ranking.isStandings ? "" : "\(ranking.dimension ?? ""), "
            let board: HTML? = definition.contest.rankingsOff.contains(.scores) ? "\(boardLabel(id)), " : nil
            return """
                <th scope="row" class="nested"><a href="\(home)/leaderboards/\(Form.encoded(id))?\(ranking.query)">\
                <bdi>\(label)</bdi></a> <small>\(board)\(kind)\(standing.page.season ?? "all time")</small>\(removal(from: ranking, label, of: id))</th>
                """
        }
        let season = standing.season ?? (definition.isPlainSet ? "sorted set" : "all time")
        let scope = definition.runDimensions.sorted().map { ", any \($0)" }.joined()
        return "<th scope=\"row\">\(link(toBoard: id)) <small>\(season)\(scope)</small>\(attachmentLink(standing))</th>"
    }

    private func removal(from level: BoardSelector, _ label: String, of id: String) -> HTML? {
        guard mayChange, let value = level.value else { return nil }
        let editor = LevelEditorPage.address(
            "\(home)/leaderboards/\(Form.encoded(id))", LevelName(dimension: level.dimension, value: value))
        return
            " <small><a href=\"\(editor)&user=\(Form.encoded(name))#user\">Remove…<span class=\"unseen\"> from <bdi>\(label)</bdi></span></a></small>"
    }

    private func attachmentLink(_ standing: Standing) -> HTML? {
        guard let size = standing.entry.attachmentByteCount else { return nil }
        let address =
            "\(home)/leaderboards/\(Form.encoded(standing.board.key.id))"
            + AttachmentDownload.path(user: name, window: standing.window, season: standing.season)
        return " <small><a href=\"\(address)\" download>Attachment, \(Words.size(size))</a></small>"
    }
}

extension PlayerPage.Standing {
    /// Then it says only that the player has played.
    var isOff: Bool { track == nil && board.definition.isOff(BoardSelector(window: window)) }
}
