import HTTPServing
import HTTPTypes

/// A variable segment of a path, other than `{id}`.
enum PathParameter: String {
    case user, group, replay, key, slug, score, pattern
}

extension Route {
    /// The route of a request, and the variable segments of its path, still percent-encoded.
    struct Match {
        var route: Route
        var id: Substring = ""
        fileprivate var value: Substring = ""
        fileprivate var parameter: PathParameter?

        subscript(name: PathParameter) -> Substring {
            precondition(name == parameter, "the route's path has no such parameter")
            return value
        }
    }

    enum Outcome {
        case match(Match)
        case notFound
        case otherMethods([HTTPRequest.Method])
    }

    /// `path` has no query.
    static func find(_ method: HTTPRequest.Method, _ path: Substring) -> Outcome {
        // The hot path, with tens of thousands of requests a second.
        if path == "/v1/scores/update", method == .post { return .match(Match(route: GatewayResponder.updateRoute)) }
        // HEAD gets the headers of the whole answer.
        let method = method == .head ? .get : method
        var others: [HTTPRequest.Method] = []
        let found = table.first(at: path) { row in
            if row.route.method == method { return true }
            others.append(row.route.method)
            return false
        }
        guard let (row, variables) = found else { return others.isEmpty ? .notFound : .otherMethods(others) }
        let value = row.parameter.flatMap { variables[$0.rawValue] }
        return .match(Match(route: row.route, id: variables["id"] ?? "", value: value ?? "", parameter: row.parameter))
    }

    private struct Row {
        let route: Route
        let parameter: PathParameter?

        init(_ route: Route) {
            self.route = route
            let variable = route.template.split(separator: "/").first { $0.hasPrefix("{") && $0 != "{id}" }
            parameter = variable.flatMap { PathParameter(rawValue: String($0.dropFirst().dropLast())) }
            precondition(variable == nil || parameter != nil, "unknown path parameter")
        }
    }

    private static let table = RouteTable(GatewayResponder.routes.map(Row.init)) { $0.route.template }
}
