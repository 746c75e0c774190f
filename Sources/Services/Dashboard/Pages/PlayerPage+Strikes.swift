import ControlPlane
import EventHistories
import Events
import Formats
import HummingbirdCore
import Leaderboards
import NodeCalls
import PageParts
import ShardModel
import UseCases

/// Lists a player's scores on one leaderboard, and strikes or restores them.
extension PlayerPage {
    struct ScoreList: Sendable {
        let board: String
        let otherBoards: [String]
        let scores: [PlayerScore]
        let next: EventPlace?
        let unreadableCount: Int
        /// Why the scores can't be listed.
        let failure: String?
    }

    private static let scoreCountMax = 20

    /// The scores on the leaderboard that the address names, or else on the first of `boards`.
    static func scoreList(_ context: RequestContext, of user: [UInt8], on boards: [String]) async throws -> ScoreList? {
        guard let local = context.history, let id = context.query["board"] ?? boards.first,
            LeaderboardDefinition.isID(Array(id.utf8)), let board = try await context.leaderboard(named: id)
        else { return nil }
        let place = context.query["before"].flatMap { EventPlace($0) }
        let history = LeaderboardHistory(of: board.key, local: local, service: context.service)
        var (scores, next, unreadable, failure) = ([PlayerScore](), EventPlace?.none, [String](), String?.none)
        do {
            (scores, next, unreadable) = try await PlayerScores(of: user, on: board, in: history)
                .page(before: place, limit: scoreCountMax, strikesFrom: context.service)
        } catch ServiceError.unavailable(let reason, _) {
            // The rest of the page works without another region's history.
            failure = reason
        }
        if place == nil {
            // A struck score can be restored after its event has expired.
            let shown = Set(scores.map(\.score.id))
            scores += try await context.service.answer(StrikesQuestion(board.key, user: user)).value.filter {
                !shown.contains($0.score.id)
            }
        }
        return ScoreList(
            board: id, otherBoards: Set(boards).subtracting([id]).sorted(), scores: scores, next: next,
            unreadableCount: unreadable.count, failure: failure)
    }

    func section(_ list: ScoreList) -> HTML {
        let address = "\(home)/player?user=\(Form.encoded(name))&board="
        let format = ScoreFormat(list.scores.map(\.score.score), of: state.labels.definition(of: list.board))
        let rows: [HTML] = list.scores.map { subject in
            let (score, isStruck) = (subject.score, subject.struckAt != nil)
            let text = format.text(score.score)
            let shown: HTML = isStruck ? "<s>\(text)</s> <small>struck</small>" : "\(text)"
            let label: HTML = "\(isStruck ? "Restore" : "Strike")<span class=\"unseen\"> \(text)</span>"
            let action =
                mayChange ? strikeButton(label, striking: !isStruck, score.id, on: list.board, kind: "quiet") : nil
            return """
                <tr><td><time datetime="\(score.receivedAt.description)">\(Words.whenShort(score.receivedAt, now))</time></td>\
                <td class="num">\(shown)</td><td class="act">\(action)</td></tr>
                """
        }
        let table: HTML =
            rows.isEmpty
            ? "<p class=\"soft\">The history has none of their scores here.</p>"
            : dataTable(rows, "Sent", .number("Score"), .action)
        let failure: HTML? = list.failure.map { "<p class=\"reason\">Their scores are unavailable: \($0).</p>" }
        let damage: HTML? =
            list.unreadableCount == 0
            ? nil
            : "<p class=\"reason\">\(Words.count(list.unreadableCount, "score")) in the history can’t be read.</p>"
        let earlier: HTML? = list.next.map {
            "<p><a href=\"\(address)\(Form.encoded(list.board))&amp;before=\($0.description)#strikes\">Earlier scores</a></p>"
        }
        let links: [HTML] = list.otherBoards.enumerated().map { index, id in
            let separator: String = index == 0 ? "" : ","
            return "\(separator) <a href=\"\(address)\(Form.encoded(id))#strikes\">\(boardLabel(id))</a>"
        }
        let others: HTML? = links.isEmpty ? nil : "<p class=\"small soft\">Other boards:\(links)</p>"
        return """
            <section aria-labelledby="strikes"><h2 id="strikes">Scores on \(boardLabel(list.board))</h2>\(confirmation(on: list.board))\(failure ?? table)\(damage)\(earlier)\
            <p class="small soft">When you <a href="/docs/run/strikes">strike a score</a>, their remaining scores count instead. You can undo it.</p>\(others)</section>
            """
    }

    /// Offers to force a change that was refused for lack of history.
    private func confirmation(on board: String) -> HTML? {
        guard state.refusal?.detail == StrikeWarning.missingScores.message, let score = form["score"] else {
            return nil
        }
        let button = strikeButton(
            "Use the known scores anyway", striking: form["do"] == "strike", score, on: board, kind: "button danger",
            isForced: true)
        return "<div class=\"stack\">\(mistake().message)\(button)</div>"
    }

    private func strikeButton(
        _ label: HTML, striking: Bool, _ score: String, on board: String, kind: String = "button",
        isForced: Bool = false
    ) -> HTML {
        let fields = [
            ("user", name), ("board", board), ("score", score), striking ? ("do", "strike") : ("do", "restore"),
        ]
        return button(label, to: "\(home)/player", fields + (isForced ? [("force", "true")] : []), kind: kind)
    }

    static func submitStrike(_ context: RequestContext, action: String) async throws -> Response {
        guard let board = context.form["board"], LeaderboardDefinition.isID(Array(board.utf8)),
            let score = context.form["score"]
        else { throw AdminProblem.notFound }
        let (text, user) = try await context.player(context.form, on: board)
        var order = StrikeOrder(striking: action == "strike", score, of: user)
        order.isForced = context.form["force"] == "true"
        let result = try await context.actions.carryOut(order, on: board, by: context.principal)
        let warnings = result.warnings.map { "&\($0.code)=true" }.sorted().joined()
        return .redirect(
            to: "\(context.home)/player?user=\(Form.encoded(text))&board=\(Form.encoded(board))"
                + "&score=\(result.subject.score.id)&done=\(action)\(warnings)")
    }

    func strikeToast(isStruck: Bool) -> HTML? {
        guard mayChange, let board = query["board"], let score = query["score"] else { return nil }
        let warnings = StrikeWarning.allCases.filter { query.has($0.code) }.map { " " + $0.message }.joined()
        return toast(
            "\(isStruck ? "The score is struck." : "The score counts again.")\(warnings)",
            undo: strikeButton("Undo", striking: !isStruck, score, on: board))
    }
}
