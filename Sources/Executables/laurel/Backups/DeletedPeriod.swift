import Leaderboards

/// When a project had all its data but took no requests. A backup of that time lacks no erasure, ban, strike or claim.
struct DeletedPeriod {
    private struct Record: Decodable, Sendable {
        let tenant: String
        let version: Int64
    }

    private struct Entry: Decodable, Sendable {
        let at: String
        let action: String
        let target: String
    }

    let start: Timestamp
    /// When the purge began.
    let end: Timestamp

    /// Reads the audit log backwards from the project's last change. Nil unless that belongs to a purge.
    static func of(purged project: String, _ client: AdminClient) async throws -> DeletedPeriod? {
        let record: Answer<Record> = try await client.send(.get, "projects/\(escaped(project))")
        var cursor: String? = String(record.content.version + 1)
        var end: Timestamp?
        while cursor != nil {
            let page: Answer<Page<Entry>> = try await client.send(
                .get, "audit", query: [("tenant", record.content.tenant), ("cursor", cursor)])
            for entry in page.content.items.map(\.content) {
                let (time, isOwn) = (Timestamp(rfc3339: entry.at), entry.target == project)
                if entry.action == "project.purge", isOwn { end = time }
                guard let time, let end else { return nil }
                if entry.action == "tenant.delete" || entry.action == "project.delete" && isOwn, time <= end {
                    return DeletedPeriod(start: time, end: end)
                }
            }
            cursor = page.content.next
        }
        return nil
    }
}
