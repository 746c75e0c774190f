package import ControlPlane
import Leaderboards
package import UseCases

extension ObjectReader {
    package func scopes(_ name: String) -> Scopes? {
        guard has(name) else { return nil }
        let names = texts(name, countMax: 3, required: true) {
            Scopes(names: [$0]) == nil ? "One of \(Scopes.all.names.joined(separator: ", ")) is allowed." : nil
        }
        guard let names, let scopes = Scopes(names: names) else { return nil }
        if scopes.isEmpty { findings.add(field(name), .value, "A key needs at least one scope.") }
        if scopes.contains(.publishable), scopes != .publishable {
            findings.add(field(name), .value, "A publishable key can't have other scopes.")
        }
        return scopes
    }

    /// Ids of leaderboards, whose last character may be `*`.
    package func patterns(_ name: String) -> [String]? {
        texts(name, countMax: KeyGrant.leaderboardCountMax, LeaderboardPattern.problem)
    }

    /// A missing field changes nothing. Null removes the rate, the expiry or the restriction to some leaderboards.
    package func keyEdit(from old: KeyGrant) -> KeyEdit {
        var edit = KeyEdit()
        edit.name = has("name") ? name("name", required: true) : nil
        if has("scopes") || has("leaderboards") {
            var grant = old
            if let scopes = scopes("scopes") { grant.scopes = scopes }
            if has("leaderboards") { grant.leaderboards = patterns("leaderboards") }
            edit.grant = grant
        }
        if has("rate") { edit.rate = .some(Rate.read(self, "rate")) }
        if has("expires_at") { edit.expiresAt = .some(time("expires_at")) }
        return edit
    }
}
