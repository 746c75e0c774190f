import AdminUseCases
import Formats
import Tenancy
import UseCases

extension RefusalReport {
    var json: JSONValue {
        ["refusals": Self.list(refusals), "unattributed": Self.list(unattributed), "complete": .boolean(isComplete)]
    }

    private static func list(_ refusals: [AccessRefusal]) -> JSONValue {
        .array(
            refusals.map { refusal -> JSONValue in
                [
                    "kind": .string(refusal.kind.rawValue), "detail": .string(refusal.text),
                    "count": .integer(refusal.count), "last_at": .time(refusal.lastAt),
                ]
            })
    }
}
