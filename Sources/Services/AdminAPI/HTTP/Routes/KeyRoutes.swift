import AdminUseCases
import ControlPlane
import HTTPTypes
import Leaderboards
import UseCases

extension AdminRoute {
    static let keys: [AdminRoute] = [
        AdminRoute(.get, "projects/{project}/keys", [.limit, .cursor, .all]) { exchange in
            let now = exchange.administration.clock()
            return AdminAnswer.page(
                try await exchange.administration.keys(
                    of: exchange.id("project"), withEnded: exchange.withAll, after: exchange.after(),
                    limit: exchange.limit, exchange.call)
            ) { $0.record.json(lastUsedAt: $0.lastUsedAt, at: now) }
        },
        AdminRoute(.post, "projects/{project}/keys") { exchange in
            let (name, grant, rate, expiry) = try exchange.read { body in
                let name = body.name("name", required: true) ?? ""
                let grant = KeyGrant(
                    scopes: body.scopes("scopes") ?? [.read, .write], leaderboards: body.patterns("leaderboards"))
                return (name, grant, Rate.read(body, "rate"), body.time("expires_at"))
            }
            let fresh = try await exchange.administration.createKey(
                name: name, grant: grant, rate: rate, expiresAt: expiry, in: exchange.id("project"), exchange.call)
            return AdminAnswer.fresh(fresh, exchange)
        },
        AdminRoute(.get, "keys/{key}") { exchange in
            let key = try await exchange.administration.key(exchange.id("key"), exchange.call)
            return AdminAnswer(key.record, lastUsedAt: key.lastUsedAt, exchange)
        },
        AdminRoute(.patch, "keys/{key}") { exchange in
            let id: KeyID = try exchange.id("key")
            let old = try await exchange.administration.key(id, exchange.call)
            let edit = try exchange.read { $0.keyEdit(from: old.record.grant) }
            let key = try await exchange.administration.editKey(id, edit, exchange.call)
            return AdminAnswer(key, lastUsedAt: old.lastUsedAt, exchange)
        },
        AdminRoute(.post, "keys/{key}/rotate") { exchange in
            AdminAnswer.fresh(
                try await exchange.administration.rotateKey(
                    exchange.id("key"), overlapSeconds: exchange.overlapSeconds, exchange.call), exchange)
        },
        .withoutFields(.post, "keys/{key}/revoke") { exchange in
            let id: KeyID = try exchange.id("key")
            let key = try await exchange.administration.revokeKey(id, exchange.call)
            return AdminAnswer(
                key, lastUsedAt: try await exchange.administration.key(id, exchange.call).lastUsedAt, exchange)
        },
    ]
}

extension Exchange {
    /// How long the old key stays valid after a rotation. Default: a day, for deploying the new one.
    var overlapSeconds: Int64 {
        get throws { try read { $0.integer("overlap_seconds", in: 0...2_592_000) } ?? 86_400 }
    }
}

extension AdminAnswer {
    fileprivate init(_ key: KeyRecord, lastUsedAt: Timestamp?, _ exchange: Exchange) {
        self.init(
            key.json(lastUsedAt: lastUsedAt, at: exchange.administration.clock()), version: key.version)
    }

    /// The only answer that contains the key itself.
    fileprivate static func fresh(_ fresh: FreshKey, _ exchange: Exchange) -> AdminAnswer {
        let json = fresh.record.json(lastUsedAt: nil, at: exchange.administration.clock()).revealing(
            "key", fresh.key.text)
        return .created(json, version: fresh.record.version, at: "keys/\(fresh.record.id)")
    }
}
