import Leaderboards
import NodeCalls
import StoragePorts
import Testing

@testable import NodeRuntime

@Suite("After a failed append")
struct AppendRecoveryTests {
    private static let refused = "the log refused a record: too long"
    private static let alone: [(AppendError, AppendRecovery)] = [
        (.noSpace, .reload),
        (
            .conflict(last: LogPosition(7)),
            .fail(.unavailable("another process owns shard 3, last record at \(LogPosition(7))", retryAfter: 1))
        ),
        (
            .conflict(last: nil),
            .fail(.unavailable("another process owns shard 3, last record at none", retryAfter: 1))
        ),
        (.invalid("too long"), .fail(.outcomeUnknown(refused))),
        (.outcomeUnknown("a timeout"), .fail(.outcomeUnknown("a timeout"))),
        (.failed("a bad disk"), .fail(.outcomeUnknown("a bad disk"))),
        (.quarantined("its end is gone"), .fail(.corrupted("its end is gone"))),
        (.closed, .fail(.unavailable("the log is closed", retryAfter: 2))),
    ]

    private static let inCluster: [(AppendError, AppendRecovery)] = [
        (.conflict(last: LogPosition(7)), .stepDownForNewOwner),
        (.conflict(last: nil), .stepDownForNewOwner),
        (.invalid("too long"), .stepDown(.unavailable(refused, retryAfter: 1))),
        (.outcomeUnknown("a timeout"), .stepDown(.outcomeUnknown("a timeout"))),
        (.failed("a bad disk"), .stepDown(.unavailable("the log failed: a bad disk", retryAfter: 1))),
        (.quarantined("its end is gone"), .quarantine("its end is gone")),
        (.closed, .fail(.unavailable("the log is closed", retryAfter: 2))),
    ]

    private static let records: [AppendRecovery.Record] = [.lease, .data, .release]

    private func recovery(
        from error: AppendError, of record: AppendRecovery.Record, isShared: Bool
    ) -> AppendRecovery {
        AppendRecovery(from: error, of: record, shard: ShardID(3), isShared: isShared)
    }

    @Test("A node that stands alone ends, unless the disk was full", arguments: records)
    func alone(_ record: AppendRecovery.Record) {
        for (error, expected) in Self.alone {
            #expect(recovery(from: error, of: record, isShared: false) == expected, "\(error)")
        }
    }

    @Test("In a cluster, an owner leaves the shard to nodes that can append", arguments: records)
    func inCluster(_ record: AppendRecovery.Record) {
        for (error, expected) in Self.inCluster {
            #expect(recovery(from: error, of: record, isShared: true) == expected, "\(error)")
        }
    }

    @Test("Without space, an owner keeps its shard, unless it was handing the shard over")
    func noSpace() {
        #expect(recovery(from: .noSpace, of: .lease, isShared: true) == .refuseWrites)
        #expect(recovery(from: .noSpace, of: .data, isShared: true) == .reload)
        #expect(recovery(from: .noSpace, of: .release, isShared: true) == .stepDown(.noSpace))
    }
}
