import Leaderboards
import RankTrees

extension Shard {
    private static let cleanupLinkCountMax = 512
    private static let cleanupByteCountMax = 16 << 10

    /// Takes the next step if the record has room. Returns 1 if a cleanup was under way, otherwise 0.
    func continueCleanup(of leaderboard: Leaderboard, into record: inout RecordBuilder) -> Int {
        guard leaderboard.isCleaningUp else { return 0 }
        guard record.hasRoomForDueWork, record.hasRoom(for: Self.cleanupByteCountMax + 1024) else { return 1 }
        let members = leaderboard.members
        let departed = leaderboard.nextDeparted(byteCountMax: Self.cleanupByteCountMax)
        if !departed.isEmpty || members.firstAbandonedTag != nil {
            let step = CleanupOperation(
                leaderboard: leaderboard.number, linkCount: Self.cleanupLinkCountMax, departed: departed)
            carryOut(step, into: &record)
        }
        if Int(members.nextToCleanUp) >= members.table.slotCapacity, members.firstAbandonedTag == nil {
            setNote(Note.cleanup, nil, in: leaderboard, &record)
        }
        record.work += Self.dueWorkMax
        return 1
    }
}

extension Leaderboard {
    /// Continues the search for members to forget, and returns their names. The last one may exceed the limit.
    fileprivate func nextDeparted(byteCountMax: Int) -> [[UInt8]] {
        let (members, ranking) = (members, allTime.ranking)
        guard let isGone = departureTest() else {
            members.nextToCleanUp = UInt32(members.table.slotCapacity)
            return []
        }
        let end = min(members.table.slotCapacity, Int(members.nextToCleanUp) + ExpiryScan.stepCountMax)
        var (names, byteCount) = ([[UInt8]](), 0)
        while Int(members.nextToCleanUp) < end, byteCount < byteCountMax {
            if let day = members.departureDay(of: members.nextToCleanUp, from: ranking), isGone(day) {
                let name = members.name(of: members.nextToCleanUp)
                names.append(name)
                // More than its length prefix, which also limits the number of short names.
                byteCount += name.count + 8
            }
            members.nextToCleanUp += 1
        }
        return names
    }
}

/// Frees what the dropped seasons of a large leaderboard have left.
struct SeasonCleanup: TimedWork {
    let shard: Shard

    static func due(in leaderboard: Leaderboard) -> Due? {
        Due(nowIf: leaderboard.isCleaningUp, in: leaderboard)
    }

    func missing(for leaderboard: Leaderboard, at now: Timestamp, pinning pinned: inout [Members]) -> [MissingPiece] {
        []
    }

    func step(in leaderboard: Leaderboard, into record: inout RecordBuilder) -> Int {
        shard.continueCleanup(of: leaderboard, into: &record)
    }
}
