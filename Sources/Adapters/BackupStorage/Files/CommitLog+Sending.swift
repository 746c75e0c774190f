package import Leaderboards
import ShardModel
package import StoragePorts

extension CommitLog {
    /// Sends a range of each shard's records in parts. Leaves out those that were truncated.
    ///
    /// A shared log is read shard by shard, as it is truncated. Reading all shards at once would need an extra request
    /// for every gap.
    package func send(
        _ wanted: [ShardID: ClosedRange<LogPosition>], framing frame: (LogEntry) throws -> [UInt8],
        to body: ([UInt8]) async throws -> Void
    ) async throws {
        let (shared, sorted) = (self as? any SharedLog, wanted.sorted { $0.key < $1.key })
        for pass in shared == nil ? [sorted] : sorted.map({ [$0] }) {
            guard var next = pass.map(\.value.lowerBound).min(), let last = pass.map(\.value.upperBound).max() else {
                return
            }
            func frameIfWanted(_ entry: LogEntry) throws -> [UInt8] {
                next = LogPosition(entry.position.value + 1)
                return wanted[entry.record.shard]?.contains(entry.position) == true ? try frame(entry) : []
            }
            while next <= last {
                do {
                    let records =
                        if let shared {
                            try await shared.entries(of: pass[0].key, from: next, through: last, following: nil)
                        } else { try await entries(from: next) }
                    try await records.send(framing: frameIfWanted, to: body)
                    break
                } catch ReadError.truncated(let first) where first > next {
                    next = first
                }
            }
        }
    }
}

extension LogEntries {
    func send(framing frame: (LogEntry) throws -> [UInt8], to body: ([UInt8]) async throws -> Void) async throws {
        for try await batch in self {
            var bytes: [UInt8] = []
            for entry in batch {
                bytes += try frame(entry)
                if bytes.count >= StoredOrigin.partByteCount { try await body(exchange(&bytes, with: [])) }
            }
            if !bytes.isEmpty { try await body(bytes) }
        }
    }
}
