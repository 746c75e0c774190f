import HTTPGateway
import NodeCalls
import PublicPages
import Tenancy

extension OpenNode {
    /// The pages that everybody may open.
    var site: Site {
        let pages = BoardPages(of: service, names: names, clock: SystemClock(), demonstration: demonstration) {
            [directory = control.directory] slug in
            directory.publicBoard(slug)
        }
        return Site(
            page: { path, query in
                guard let answer = try await pages.answer(path, query: query) else { return nil }
                var headers = ["Content-Type": answer.type, "Cache-Control": answer.freshness]
                if let policy = answer.policy { headers["Content-Security-Policy"] = policy }
                return Site.Page(status: answer.status, headers: headers, body: answer.body, packed: answer.packed)
            }, ranking: { try await pages.ranking(of: $0) })
    }
}
