import AdminUseCases
import Formats
import Leaderboards
import StoragePorts

extension BackupHealth: AdminDocument {
    var json: JSONValue {
        func moment(_ milliseconds: Int64?) -> JSONValue { .time(milliseconds.map { Timestamp(milliseconds: $0) }) }
        let age: Int64? = ageSeconds.map { Int64($0) }
        let restorableUntil: Int64? = status?.completeUntil.map { min($0, status?.restorableUntil ?? $0) }
        return [
            "state": .string(state.rawValue), "location": .optional(status?.location),
            "encrypted": .boolean(status?.isEncrypted ?? false), "age_seconds": .optional(age),
            "restorable_from": moment(status?.restorableFrom), "restorable_until": moment(restorableUntil),
            "complete_until": moment(status?.completeUntil),
            "last_base": moment(status?.lastBase), "last_verification": moment(status?.lastVerification),
            "problems": .array(problems.map(JSONValue.string)), "copy": .boolean(isCopy),
        ]
    }
}
