import Leaderboards
package import ShardModel

// A row of the history has no column for an event's place in the log. Unless the id names it, the row's details begin
// with `"log":[shard,record,operation]`, which clients never see.
extension EventDocument {
    private static let markPrefix = #""log":["#

    /// The operation that made the event. Nil for the closing or settlement of a season.
    package var mark: LogMark? { hiddenMark ?? LogMark(event: id, at: at) }

    package var storedDetails: String {
        guard let mark = hiddenMark else { return details }
        let place = "\(Self.markPrefix)\(mark.shard.number),\(mark.record),\(mark.operation)]"
        return details.isEmpty ? place : "\(place),\(details)"
    }

    /// The reverse of `storedDetails`. Damaged details stay as they are.
    package mutating func extractMark() {
        guard details.utf8.starts(with: Self.markPrefix.utf8), let end = details.firstIndex(of: "]") else { return }
        let parts = details[..<end].dropFirst(Self.markPrefix.count).split(separator: ",")
        guard parts.count == 3, let shard = UInt16(parts[0]), let record = UInt64(parts[1]),
            let operation = Int(parts[2])
        else { return }
        hiddenMark = LogMark(shard: ShardID(shard), record: record, operation: operation, time: at)
        details = String(details[end...].dropFirst(2))
    }
}
