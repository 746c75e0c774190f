import ControlPlane
import HTTPTypes

/// The routes of the HTTP API. `docs/openapi.yaml` describes each.
enum Route: Int, CaseIterable {
    case healthz, readyz
    case update, bulk
    case create, list, describe, change, delete
    case top, rank, around, ranks, removeEntry, seasons, endSeason, distribution
    case place, range, histogram, tiers, resets
    case live, liveBoards, makeTicket, publicLive
    case events, exportEvents
    case hidden, hide, show
    case banned, ban, pardon, erase
    case rules, setRules, tryRules, reviews, decide
    case replays, startReplay, replay, dropReplay, adoptReplay, undoReplay
    case atomic, receipt
    case tournament, join, grantAttempts, rewards, claim
    case groups, group, joinGroup, leaveGroup
    case clock, setClock, fill

    var method: HTTPRequest.Method {
        switch self {
        case .healthz, .readyz, .list, .describe, .top, .rank, .around, .seasons, .distribution, .place, .range,
            .histogram, .tiers, .resets,
            .live, .liveBoards, .publicLive, .events, .exportEvents, .hidden, .banned, .rules, .reviews, .replays,
            .receipt, .tournament, .rewards, .groups, .group, .clock,
            .replay:
            .get
        case .hide, .ban, .setRules, .join, .grantAttempts, .joinGroup: .put
        case .update, .bulk, .create, .atomic, .claim, .setClock, .fill, .ranks, .endSeason, .makeTicket, .tryRules,
            .decide, .startReplay, .adoptReplay,
            .undoReplay:
            .post
        case .change: .patch
        case .delete, .removeEntry, .show, .pardon, .erase, .dropReplay, .leaveGroup: .delete
        }
    }

    /// The path, with names in braces for variable segments.
    var template: String {
        switch self {
        case .healthz: "/healthz"
        case .readyz: "/readyz"
        case .update: "/v1/scores/update"
        case .bulk: "/v1/scores/bulk"
        case .create, .list: "/v1/leaderboards"
        case .describe, .change, .delete: "/v1/leaderboards/{id}"
        case .top: "/v1/leaderboards/{id}/top"
        case .rank: "/v1/leaderboards/{id}/rank/{user}"
        case .around: "/v1/leaderboards/{id}/around/{user}"
        case .ranks: "/v1/leaderboards/{id}/ranks"
        case .removeEntry: "/v1/leaderboards/{id}/entries/{user}"
        case .seasons: "/v1/leaderboards/{id}/seasons"
        case .endSeason: "/v1/leaderboards/{id}/seasons/end"
        case .distribution: "/v1/leaderboards/{id}/distribution"
        case .place: "/v1/leaderboards/{id}/place"
        case .range: "/v1/leaderboards/{id}/range"
        case .histogram: "/v1/leaderboards/{id}/histogram"
        case .tiers: "/v1/leaderboards/{id}/tiers"
        case .resets: "/v1/leaderboards/{id}/resets"
        case .live: "/v1/leaderboards/{id}/live"
        case .liveBoards: "/v1/live"
        case .makeTicket: "/v1/live/tickets"
        case .publicLive: "/b/{slug}/live"
        case .events: "/v1/events"
        case .exportEvents: "/v1/events/export"
        case .hidden: "/v1/leaderboards/{id}/hidden"
        case .hide, .show: "/v1/leaderboards/{id}/hidden/{user}"
        case .banned: "/v1/hidden"
        case .ban, .pardon: "/v1/hidden/{user}"
        case .erase: "/v1/users/{user}"
        case .rules, .setRules: "/v1/leaderboards/{id}/rules"
        case .tryRules: "/v1/leaderboards/{id}/rules/try"
        case .reviews: "/v1/reviews"
        case .decide: "/v1/reviews/{id}"
        case .replays, .startReplay: "/v1/leaderboards/{id}/replays"
        case .replay, .dropReplay: "/v1/leaderboards/{id}/replays/{replay}"
        case .adoptReplay: "/v1/leaderboards/{id}/replays/{replay}/adopt"
        case .undoReplay: "/v1/leaderboards/{id}/replays/{replay}/undo"
        case .atomic: "/v1/scores/atomic"
        case .receipt: "/v1/leaderboards/{id}/receipts/{key}"
        case .tournament: "/v1/leaderboards/{id}/tournament"
        case .join: "/v1/leaderboards/{id}/tournament/players/{user}"
        case .grantAttempts: "/v1/leaderboards/{id}/tournament/players/{user}/attempts"
        case .rewards: "/v1/leaderboards/{id}/rewards"
        case .claim: "/v1/leaderboards/{id}/rewards/{user}/claim"
        case .groups: "/v1/leaderboards/{id}/groups"
        case .group: "/v1/leaderboards/{id}/groups/{group}"
        case .joinGroup: "/v1/leaderboards/{id}/memberships/{user}"
        case .leaveGroup: "/v1/leaderboards/{id}/memberships/{user}"
        case .clock: "/v1/leaderboards/{id}/clock"
        case .setClock: "/v1/leaderboards/{id}/clock"
        case .fill: "/v1/leaderboards/{id}/fill"
        }
    }

    /// The query parameters it has.
    var parameters: [Parameter] {
        switch self {
        case .create: [.dryRun]
        case .atomic, .receipt, .clock: []
        case .tournament: [.user]
        case .join: [.match]
        case .grantAttempts: [.extra]
        case .rewards: [.window, .season, .user, .limit, .cursor]
        case .claim: [.window, .season]
        case .groups: [.by, .window, .season, .limit, .fromRank]
        case .group: Route.groups.parameters
        case .joinGroup: [.by, .group]
        case .leaveGroup: [.by]
        case .setClock: [.to, .seconds]
        case .fill: [.players, .seed, .scoreMin, .scoreMax]
        case .healthz, .readyz, .update, .describe, .change, .delete, .removeEntry, .hide, .show, .ban,
            .pardon, .rules, .setRules, .decide, .makeTicket, .replays, .startReplay, .replay, .dropReplay,
            .adoptReplay, .undoReplay:
            []
        case .live: Parameter.board + [.limit, .fromRank, .user, .ticket, .lastEvent]
        case .publicLive: [.limit, .user]
        case .liveBoards: Parameter.board + [.boardID, .limit, .fromRank, .user, .ticket]
        case .bulk: [.fromLine, .leaderboard, .decimal]
        case .list, .hidden, .banned: [.limit, .cursor]
        case .erase: [.cursor]
        case .tryRules: [.since]
        case .reviews: [.limit, .cursor, .state, .leaderboard, .user]
        case .seasons: [.window, .limit, .cursor]
        case .endSeason: [.window, .season]
        case .top: Parameter.board + [.limit, .cursor, .fromRank, .user, .at, .since, .atLeast]
        case .rank: Parameter.board + [.at, .since, .atLeast]
        case .ranks: Parameter.board + [.at, .atLeast, .sorted]
        case .around: Parameter.board + [.radius, .at, .atLeast]
        case .distribution: Parameter.board.filter { $0 != .metadata } + [.atLeast]
        case .place: Parameter.board + [.score, .radius, .atLeast]
        case .range: Parameter.board + [.scoreMin, .scoreMax, .limit, .cursor, .atLeast]
        case .histogram: Route.distribution.parameters + [.scoreMin, .scoreMax, .buckets]
        case .tiers: Route.distribution.parameters + [.ranks, .percents, .scores, .user]
        case .resets: [.window, .limit]
        case .events: [.limit, .cursor, .since, .type, .leaderboard, .user]
        case .exportEvents: [.format, .since, .type, .leaderboard, .user]
        }
    }

    /// The scope that the key needs; nil if no key is needed.
    var scope: Scopes? {
        switch self {
        case .healthz, .readyz, .publicLive: nil
        case .live, .liveBoards, .makeTicket, .list, .describe, .top, .rank, .around, .ranks, .seasons, .distribution,
            .place, .range, .histogram, .tiers, .resets,
            .events,
            .exportEvents, .tournament, .rewards, .groups, .group, .clock:
            .read
        case .update, .bulk, .atomic, .receipt, .join, .claim, .joinGroup, .leaveGroup: .write
        case .create, .change, .delete, .removeEntry, .endSeason, .hidden, .hide, .show, .banned, .ban, .pardon, .erase,
            .rules, .setRules, .tryRules, .reviews, .decide, .replays, .startReplay, .replay, .dropReplay, .adoptReplay,
            .undoReplay, .grantAttempts, .setClock, .fill:
            .admin
        }
    }
}

extension Route {
    /// The route of a request.
    struct Match {
        var route: Route
        /// The leaderboard's id, and the name of a user or of something else in it, still percent-encoded.
        var id: Substring = ""
        var user: Substring = ""
    }

    enum Outcome {
        case match(Match)
        case notFound
        case otherMethods([HTTPRequest.Method])
    }

    /// `path` has no query.
    static func find(_ method: HTTPRequest.Method, _ path: Substring) -> Outcome {
        // The hot path, with tens of thousands of requests a second.
        if path == "/v1/scores/update", method == .post { return .match(Match(route: .update)) }
        // HEAD gets the headers of the whole answer.
        let method = method == .head ? .get : method
        var others: [HTTPRequest.Method] = []
        var path = path
        let found = path.withUTF8 { bytes -> (route: Route, places: Places)? in
            let segmentCount = bytes.reduce(0) { $0 + ($1 == UInt8(ascii: "/") ? 1 : 0) }
            for (route, pattern) in patterns[segmentCount] ?? [] {
                guard let places = places(pattern, in: bytes) else { continue }
                if route.method == method { return (route, places) }
                others.append(route.method)
            }
            return nil
        }
        guard let (route, places) = found else { return others.isEmpty ? .notFound : .otherMethods(others) }
        func segment(_ place: Range<Int>) -> Substring {
            let start = path.utf8.index(path.startIndex, offsetBy: place.lowerBound)
            return path[start..<path.utf8.index(start, offsetBy: place.count)]
        }
        return .match(Match(route: route, id: segment(places.id), user: segment(places.user)))
    }

    /// Where a path has the variable segments. Empty for those that it hasn't got.
    private typealias Places = (id: Range<Int>, user: Range<Int>)

    /// Nil if the path doesn't match. Precondition: it has as many slashes as the pattern has segments.
    private static func places(_ pattern: [Segment], in path: UnsafeBufferPointer<UInt8>) -> Places? {
        var places: Places = (0..<0, 0..<0)
        var start = 0
        for segment in pattern {
            guard path[start] == UInt8(ascii: "/") else { return nil }
            start += 1
            var end = start
            while end < path.count, path[end] != UInt8(ascii: "/") { end += 1 }
            switch segment {
            case .id: places.id = start..<end
            case .user: places.user = start..<end
            case .fixed(let text):
                guard text.count == end - start else { return nil }
                for index in text.indices where text[index] != path[start + index] { return nil }
            }
            start = end
        }
        return places
    }

    private enum Segment {
        case id, user
        case fixed([UInt8])
    }

    /// By the number of segments.
    private static let patterns = Dictionary(
        grouping: allCases.map { route -> (route: Route, pattern: [Segment]) in
            let segments = route.template.split(separator: "/", omittingEmptySubsequences: false).dropFirst()
            return (
                route,
                segments.map {
                    ["{id}", "{slug}"].contains($0)
                        ? .id : $0.hasPrefix("{") ? .user : .fixed(Array($0.utf8))
                }
            )
        }, by: \.pattern.count)
}
