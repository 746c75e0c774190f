internal import ControlPlane
internal import Leaderboards
import SQLDatabases

extension Project: StoredRecord {
    static let table = RecordTable(
        "projects", ["id", "tenant", "name", "environment", "settings", "deleted", "created_at"])

    var values: [SQLValue] {
        [
            .text(id.text), .text(tenant.text), .text(name), .text(environment.rawValue),
            .text(StoredDocument.text(settings)), SQLValue(isDeleted), .integer(createdAt.milliseconds),
        ]
    }

    init(from row: inout SQLRow) throws(SQLError) {
        try self.init(
            id: row.id(), tenant: row.id(), name: row.text(), environment: row.word(), settings: row.settings(),
            isDeleted: row.flag(), createdAt: row.time())
    }
}

extension SQLRow {
    private static let initialSettings = StoredDocument.text(ProjectSettings.initial)

    /// Many projects never change their settings, and decoding those costs more than the query.
    fileprivate mutating func settings() throws(SQLError) -> ProjectSettings {
        let document = try text()
        if document == Self.initialSettings { return .initial }
        return try StoredDocument.value(ProjectSettings.self, document)
    }
}
