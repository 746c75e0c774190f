package import Leaderboards
package import ShardEngine
package import ShardModel

/// A step on the way to a ranking of the same scores under other rules:
///
///   the leaderboard's name
///   u8      0 make: the definition; 1 drop; 2 fill: scores, as for other nodes; 3 follow: varint users and each as
///           a run, then u8 1 and i64 time, or 0; 4 adopt: varint version; 5 remove: run user; 6 hide, 7 show: run user;
///           8 set group: the membership
package struct DraftRequest: LeaderboardChange {
    package typealias Answer = DraftState
    package static let operation: PeerOperation = "draft"

    package enum Step: Sendable {
        /// Makes an empty draft, and drops an earlier one.
        case make(LeaderboardDefinition)
        case drop
        /// Enters earlier scores. Their lines count once.
        case fill(SubmissionBatch, upload: String)
        /// Lets the draft follow from now on. Readers of the log see another version of the definition there.
        case follow(DraftFilter)
        /// Enters some of what came since. If nothing is left, the draft and the leaderboard change places.
        case adopt(version: UInt32)
        /// Changes of the draft alone.
        case remove(user: [UInt8])
        case setHidden(Bool, user: [UInt8])
        case setGroup(GroupMembership)
    }

    package var key: LeaderboardKey
    package var step: Step

    package init(_ key: LeaderboardKey, _ step: Step) {
        self.key = key
        self.step = step
    }

    package func check() throws(Refusal) {
        if case .make(let definition) = step { try definition.expectNoProblems() }
    }

    package func apply(
        to shard: Shard, into record: inout RecordBuilder, random: () -> UInt64
    ) throws(Refusal) -> DraftState {
        var state = DraftState()
        switch step {
        case .make(let definition):
            state.version = try shard.makeDraft(of: key, definition, into: &record).definition.version
        case .drop: shard.dropDraft(of: key, into: &record)
        case .fill(let batch, let upload):
            for outcome in try shard.fillDraft(of: key, batch, upload: upload, into: &record) {
                if case .refused(let refusal) = outcome.status, refusal != .alreadyUploaded { state.refusedCount += 1 }
            }
        case .follow(let filter):
            state.version = try shard.followWithDraft(key, filter, into: &record).definition.version
        case .adopt(let version):
            state.waitingCount = try shard.catchUpDraft(of: key, since: version, into: &record)
            if state.waitingCount > 0 { return state }
            state.version = try shard.adoptDraft(of: key, into: &record).definition.version
        case .setGroup(let membership): try shard.setGroupInDraft(membership, of: key, into: &record)
        case .remove(let user): try shard.removeFromDraft(of: key, user: user, into: &record)
        case .setHidden(let isHidden, let user):
            try shard.setHiddenInDraft(isHidden, of: key, user: user, into: &record)
        }
        return state
    }

    package func write(to writer: inout ByteWriter) {
        key.write(to: &writer)
        switch step {
        case .make(let definition):
            writer.write(UInt8(0))
            definition.write(to: &writer)
        case .setGroup(let membership):
            writer.write(UInt8(8))
            membership.write(to: &writer)
        case .drop: writer.write(UInt8(1))
        case .fill(let batch, let upload):
            writer.write(UInt8(2))
            SubmissionRequest(project: key.project, upload: upload, batch: batch).write(to: &writer)
        case .follow(let filter):
            writer.write(UInt8(3))
            writer.writeCount(filter.users.count)
            for user in filter.users { writer.writeRun(user) }
            writer.write(flag: filter.until != nil)
            if let until = filter.until { writer.write(until.milliseconds) }
        case .adopt(let version):
            writer.write(UInt8(4))
            writer.writeVarint(UInt64(version))
        case .remove(let user):
            writer.write(UInt8(5))
            writer.writeRun(user)
        case .setHidden(let isHidden, let user):
            writer.write(UInt8(isHidden ? 6 : 7))
            writer.writeRun(user)
        }
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        key = try LeaderboardKey(from: &reader)
        switch try reader.read(UInt8.self) {
        case 0: step = .make(try LeaderboardDefinition(from: &reader))
        case 1: step = .drop
        case 2:
            let scores = try SubmissionRequest(from: &reader)
            step = .fill(scores.batch, upload: scores.upload ?? "")
        case 3:
            var filter = DraftFilter()
            for _ in 0..<(try reader.readCount(atMost: DraftFilter.userCountMax)) {
                filter.users.insert(try reader.readArray())
            }
            if try reader.readFlag() { filter.until = Timestamp(milliseconds: try reader.read()) }
            step = .follow(filter)
        case 4: step = .adopt(version: UInt32(try reader.readCount(atMost: Int(UInt32.max))))
        case 5: step = .remove(user: try reader.readArray())
        case 6: step = .setHidden(true, user: try reader.readArray())
        case 7: step = .setHidden(false, user: try reader.readArray())
        case 8: step = .setGroup(try reader.readValue())
        default: throw .invalid("draft")
        }
    }
}

/// How a draft stands after a step: varint version of the definition (0 if there is no new one), varint scores that are refused by the rules, varint
/// scores that have yet to be entered.
package struct DraftState: PeerMessage, Hashable {
    package var version: UInt32 = 0
    package var refusedCount = 0
    package var waitingCount = 0

    package init() {}

    package func write(to writer: inout ByteWriter) {
        writer.writeVarint(UInt64(version))
        writer.writeCount(refusedCount)
        writer.writeCount(waitingCount)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        version = UInt32(try reader.readCount(atMost: Int(UInt32.max)))
        refusedCount = try reader.readCount()
        waitingCount = try reader.readCount()
    }
}
