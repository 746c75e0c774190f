import AdminUseCases
import Formats
import HTTPTypes

extension AdminRoute {
    static let diagnostics: [AdminRoute] = [
        .list("diagnostics") { exchange in
            AdminPage(items: try await exchange.administration.diagnostics(exchange.call))
        }
    ]
}

extension NodeDiagnosis: AdminDocument {
    var json: JSONValue {
        func list(_ findings: [Finding]) -> JSONValue {
            .array(
                findings.map {
                    ["kind": .string($0.kind), "message": .string($0.message), "advice": .string($0.advice)]
                })
        }
        return [
            "id": .string(String(id)), "name": .string(name), "state": .string(state.rawValue),
            "uptime_seconds": uptimeSeconds.map { .integer($0) } ?? .null, "faults": list(faults),
            "warnings": list(warnings),
        ]
    }
}
