import HummingbirdCore
import NodeCalls
import PageParts
import ShardModel
import UseCases

/// Downloads an entry's attachment. A player chose its bytes, so the browser must never display them.
enum AttachmentDownload: Resource {
    /// Below the leaderboard's path.
    static func path(user: String, window: String?, season: String?) -> String {
        "/attachment?user=\(Form.encoded(user))&window=\(Form.encoded(window ?? ""))&season=\(Form.encoded(season ?? ""))"
    }

    static func respond(_ context: RequestContext) async throws -> Response {
        let user = try await context.player(context.query, on: context.id).name
        let board = BoardSelector(window: context.query["window"], season: context.query["season"]).filtered(
            by: context.query)
        let question = AttachmentQuestion(context.key, board, user: user)
        guard let bytes = try await context.service.answer(question).value.bytes else {
            throw AdminProblem.notFound
        }
        return .download(bytes, type: "application/octet-stream", as: "attachment.bin")
    }
}
