import Codecs
package import ControlPlane
package import Leaderboards
package import NIOCore

/// Pages that everybody may open. The gateway serves them, and another service makes them.
package protocol Site: Sendable {
    typealias Ranking = (project: ProjectID, key: LeaderboardKey, window: String?, dimension: String?, isReversed: Bool)

    /// Nil if there is no page at that path.
    func page(at path: Substring, query: Substring) async throws -> SitePage?
    /// The ranking that a slug shows. Nil if there is none.
    func ranking(of slug: String) async throws -> Ranking?
}

package struct SitePage: Sendable {
    package var status = 200
    package let type: String
    package let body: ByteBuffer
    package let gzipped: ByteBuffer
    package var cacheControl = "public, max-age=1"
    package let securityPolicy: String?

    package init(_ text: String, type: String = "text/html; charset=utf-8", securityPolicy: String? = nil) {
        self.type = type
        self.securityPolicy = securityPolicy
        body = ByteBuffer(string: text)
        // Pages are cached for a while, so the best compression pays.
        gzipped = body.gzipped(level: 9)
    }
}
