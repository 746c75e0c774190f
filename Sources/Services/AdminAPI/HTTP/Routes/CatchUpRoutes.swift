import AdminUseCases
import Formats
import HTTPTypes
import NodeCalls
import UseCases

extension AdminRoute {
    static let catchUp: [AdminRoute] = [
        AdminRoute(.post, "catch-up") { exchange in
            let all = JobKind.allCases.map(\.rawValue)
            let (only, seconds) = try exchange.read { fields in
                let only = fields.texts("only", countMax: all.count) {
                    all.contains($0) ? nil : "One of \(all.joined(separator: ", ")) is allowed."
                }
                return (only ?? [], fields.integer("wait", in: 1...600) ?? 30)
            }
            let kinds = JobKind.allCases.filter { only.isEmpty || only.contains($0.rawValue) }
            try await exchange.administration.catchUp(Set(kinds), seconds: Int(seconds), exchange.call)
            return AdminAnswer(["caught_up": .strings(kinds.map(\.rawValue))])
        }
    ]
}
