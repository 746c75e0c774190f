import Leaderboards

/// When a project had all its data but took no requests. A backup of that time lacks no erasure, ban, strike or claim.
struct DeletedPeriod {
    let start: Timestamp
    /// When the purge began.
    let end: Timestamp

    /// Reads the audit log backwards from the project's last change. Nil unless that belongs to a purge.
    static func of(purged project: String, _ client: AdminClient) async throws -> DeletedPeriod? {
        let record = try await client.send(.get, "projects/\(escaped(project))", expecting: "version")
        var cursor = record[number: "version"].map { String($0 + 1) }
        var end: Timestamp?
        while cursor != nil {
            let query = [("tenant", record[text: "tenant"]), ("cursor", cursor)]
            let page = try await client.send(.get, "audit", query: query, expecting: "items")
            for entry in page[list: "items"] {
                let (action, isOwn) = (entry[cell: "action"], entry[text: "target"] == project)
                let time = Timestamp(rfc3339: entry[cell: "at"])
                if action == "project.purge", isOwn { end = time }
                guard let time, let end else { return nil }
                if action == "tenant.delete" || action == "project.delete" && isOwn, time <= end {
                    return DeletedPeriod(start: time, end: end)
                }
            }
            cursor = page[text: "next"]
        }
        return nil
    }
}
