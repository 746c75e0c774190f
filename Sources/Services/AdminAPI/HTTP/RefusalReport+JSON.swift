import AdminUseCases
import Formats
import Tenancy

extension RefusalReport: AdminDocument {
    var json: JSONValue {
        [
            "refusals": .array(refusals.map(json)), "unattributed": .array(unattributed.map(json)),
            "complete": .boolean(isComplete),
        ]
    }

    private func json(of refusal: AccessRefusal) -> JSONValue {
        [
            "kind": .string(refusal.kind.rawValue), "detail": .string(refusal.text),
            "count": .integer(refusal.count), "last_at": .time(refusal.lastAt),
        ]
    }
}
