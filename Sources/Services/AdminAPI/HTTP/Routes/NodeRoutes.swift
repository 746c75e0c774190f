import AdminUseCases
import Formats
import HTTPTypes
import NodeCalls
import UseCases

extension AdminRoute {
    static let nodes: [AdminRoute] = [
        AdminRoute(.get, "cluster") { exchange in
            let status = try await exchange.administration.status(exchange.call)
            return AdminAnswer(status.json)
        },
        AdminRoute(.get, "nodes") { exchange in
            let state = try await exchange.administration.visibleState(exchange.call)
            return AdminAnswer(state.page(of: state.listed.map { $0.json(in: state) }))
        },
        AdminRoute(.post, "nodes/{node}/drain") { exchange in
            let (node, dryRun) = (try exchange.node, try exchange.read { $0.flag("dry_run") })
            return AdminAnswer(
                try await exchange.administration.order(exchange.call, dryRun: dryRun) {
                    try $0.drain($0.number(of: node), $1)
                }.json)
        },
        AdminRoute(.post, "nodes/{node}/resume") { exchange in
            let (node, dryRun) = (try exchange.node, try exchange.read { $0.flag("dry_run") })
            return AdminAnswer(
                try await exchange.administration.order(exchange.call, dryRun: dryRun) {
                    try $0.resume($0.number(of: node), $1)
                }.json)
        },
        AdminRoute(.post, "nodes/{node}/remove") { exchange in
            let node = try exchange.node
            let (force, dryRun) = try exchange.read { ($0.flag("force"), $0.flag("dry_run")) }
            return AdminAnswer(
                try await exchange.administration.order(exchange.call, dryRun: dryRun) {
                    try $0.remove($0.number(of: node), force: force, $1)
                }.json)
        },
    ]
}

extension Exchange {
    /// The node in the path.
    var node: NodeReference {
        get throws {
            guard let reference = path["node"].flatMap({ NodeReference($0) }) else {
                throw AdminProblem(.invalidPath, NodeReference.rule)
            }
            return reference
        }
    }
}
