package import Admission
import Codecs
package import ControlPlane
package import Leaderboards
package import NIOCore
package import ShardModel
package import Tenancy

/// Pages that everybody may open. The gateway serves them, and another service makes them.
package protocol Site: Sendable {
    typealias Ranking = (project: ProjectID, key: LeaderboardKey, board: BoardSelector, isReversed: Bool)

    /// Nil if there is no page at that path.
    func page(at path: Substring, query: Substring, for visitor: SiteVisitor) async throws -> SitePage?
    /// Shown to a browser instead of an error. It retries by itself.
    func unavailablePage(query: Substring) -> SitePage
    /// From memory. Nil if there is no such page.
    func project(of slug: String) -> ProjectID?
    /// The ranking that a slug shows. Nil if there is none.
    ///
    /// - Parameters:
    ///   - choice: the visitor's, which counts only if the page offers it
    ///   - user: the player whom they follow
    func ranking(of slug: String, _ choice: String?, for user: [UInt8]?) async throws -> Ranking?
}

/// Charges a visitor's request to the project whose page it is. Each method may throw a `VisitRefusal`.
package struct SiteVisitor: Sendable {
    private let address: IPAddress?
    private let gatekeeper: Gatekeeper

    package init(from address: IPAddress?, _ gatekeeper: Gatekeeper) {
        (self.address, self.gatekeeper) = (address, gatekeeper)
    }

    package func visit(_ project: ProjectID) throws { try gatekeeper.admitVisit(to: project, from: address) }

    package func charge(units: Int, to project: ProjectID) throws {
        try gatekeeper.admitRendering(units: units, in: project, for: address)
    }

    package func inTurn<Result>(of project: ProjectID, _ body: () async throws -> Result) async throws -> Result {
        guard let turn = await gatekeeper.turn(of: .visitors(project)) else {
            throw gatekeeper.refuseVisit(to: project, from: address)
        }
        defer { withExtendedLifetime(turn) {} }
        return try await body()
    }
}

package struct SitePage: Sendable {
    package var status = 200
    package let type: String
    package let body: ByteBuffer
    package let gzipped: ByteBuffer
    package var cacheControl = "public, max-age=1"
    package let securityPolicy: String?

    package var byteCount: Int { body.capacity + gzipped.capacity }

    package init(_ text: String, type: String = "text/html; charset=utf-8", securityPolicy: String? = nil) {
        self.type = type
        self.securityPolicy = securityPolicy
        body = ByteBuffer(string: text)
        // Pages are cached for a while, so the best compression pays.
        gzipped = body.gzipped(level: 9)
    }
}
