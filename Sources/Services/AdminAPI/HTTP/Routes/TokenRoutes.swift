import AdminUseCases
import ControlPlane
import Formats
import HTTPTypes
import UseCases

extension AdminRoute {
    static let tokens: [AdminRoute] = [
        AdminRoute(.get, "members/{member}/tokens", [.limit, .cursor, .all]) { exchange in
            let now = exchange.administration.clock()
            return AdminAnswer.page(
                try await exchange.administration.tokens(
                    of: exchange.id("member"), withEnded: exchange.withAll, after: exchange.after(),
                    limit: exchange.limit, exchange.call)
            ) { $0.json(at: now) }
        },
        AdminRoute(.post, "members/{member}/tokens") { exchange in
            let (name, expiry) = try exchange.read { ($0.name("name", required: true) ?? "", $0.time("expires_at")) }
            return AdminAnswer.fresh(
                try await exchange.administration.createToken(
                    name: name, expiresAt: expiry, for: exchange.id("member"), exchange.call), exchange)
        },
        AdminRoute(.get, "tokens/{token}") { exchange in
            AdminAnswer(try await exchange.administration.token(exchange.id("token"), exchange.call), exchange)
        },
        AdminRoute(.post, "tokens/{token}/rotate") { exchange in
            AdminAnswer.fresh(
                try await exchange.administration.rotateToken(
                    exchange.id("token"), overlapSeconds: exchange.overlapSeconds, exchange.call), exchange)
        },
        .withoutFields(.post, "tokens/{token}/revoke") { exchange in
            AdminAnswer(
                try await exchange.administration.revokeToken(exchange.id("token"), exchange.call), exchange)
        },
    ]
}

extension AdminAnswer {
    fileprivate init(_ token: TokenRecord, _ exchange: Exchange) {
        self.init(token.json(at: exchange.administration.clock()), version: token.version)
    }

    /// The only answer that contains the token itself.
    fileprivate static func fresh(_ fresh: FreshToken, _ exchange: Exchange) -> AdminAnswer {
        let json = fresh.record.json(at: exchange.administration.clock()).revealing("token", fresh.token.text)
        return .created(json, version: fresh.record.version, at: "tokens/\(fresh.record.id)")
    }
}
