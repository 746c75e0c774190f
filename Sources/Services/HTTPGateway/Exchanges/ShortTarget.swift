import Formats

/// The target of a request for one of the five routes with a short path. Its parts are still percent-encoded.
struct ShortTarget {
    enum Kind {
        case score, top, rank, around, friends

        var route: Route {
            switch self {
            case .score: GatewayResponder.updateRoute
            case .top: GatewayResponder.topRoute
            case .rank: GatewayResponder.rankRoute
            case .around: GatewayResponder.aroundRoute
            case .friends: GatewayResponder.friendRankingRoute
            }
        }
    }

    let kind: Kind
    private(set) var id = UnsafeRawBufferPointer(start: nil, count: 0)
    private(set) var user = UnsafeRawBufferPointer(start: nil, count: 0)
    private(set) var query = UnsafeRawBufferPointer(start: nil, count: 0)

    init?(_ request: borrowing RequestBytes) {
        let target = request.target
        if request.method == .post, target.equals("/v1/scores/update") {
            kind = .score
            return
        }
        let prefix: StaticString = "/v1/leaderboards/"
        guard request.method == .get, target.begins(with: prefix) else { return nil }
        let mark = target.offset(of: "?")
        let path = target.part(prefix.utf8CodeUnitCount..<mark)
        query = target.part(from: min(mark + 1, target.count))
        id = path.part(0..<path.offset(of: "/"))
        let rest = path.part(from: id.count)
        if rest.equals("/top") {
            kind = .top
        } else if rest.begins(with: "/rank/") {
            (kind, user) = (.rank, rest.part(from: 6))
        } else if rest.begins(with: "/around/") {
            (kind, user) = (.around, rest.part(from: 8))
        } else if rest.begins(with: "/friends/") {
            (kind, user) = (.friends, rest.part(from: 9))
        } else {
            return nil
        }
        guard user.offset(of: "/") == user.count else { return nil }
    }
}
