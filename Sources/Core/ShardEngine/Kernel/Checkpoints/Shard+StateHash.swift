internal import Leaderboards
package import ShardModel

extension Shard {
    /// A fingerprint of the shard's whole state. It's the same on every replica that has applied the same records,
    /// whatever the layout of trees and tables in memory. O(leaderboards + stored outcomes).
    ///
    /// - Parameter usage: whether to include the projects' accounts, which depend on when counting started
    ///
    /// Precondition: all leaderboards are in memory.
    package func stateHash(withUsage usage: Bool = true) -> ChainHash {
        var writer = ByteWriter(capacity: 4096)
        writer.write(time.milliseconds)
        writer.writeVarint(UInt64(nextNumber))
        for number in sortedNumbers { residentLeaderboard(number).writeFingerprint(to: &writer) }
        hashTables(into: &writer, withUsage: usage)
        return writer.withBytes { ChainHash.zero.extended(by: $0) }
    }

    /// The fingerprint of everything in memory, and the leaderboards that are only on disk. O(leaderboards + stored
    /// outcomes).
    package func fingerprint() -> (found: ShardFingerprint, missing: [StoredLeaderboard]) {
        var writer = ByteWriter(capacity: 4096)
        writer.write(time.milliseconds)
        writer.writeVarint(UInt64(nextNumber))
        hashTables(into: &writer, withUsage: false)
        let rest = writer.withBytes { ChainHash.zero.extended(by: $0) }
        var parts: [ShardFingerprint.Part] = []
        var missing: [StoredLeaderboard] = []
        for number in sortedNumbers {
            switch leaderboards[number]! {
            case .resident(let leaderboard): parts.append(.init(leaderboard.key, leaderboard.fingerprint))
            case .stored(let stored): missing.append(stored)
            }
        }
        return (ShardFingerprint(rest: rest, leaderboards: parts), missing)
    }

    /// Later tables come last and only if they aren't empty, so that the hash agrees with that of older versions.
    private func hashTables(into writer: inout ByteWriter, withUsage: Bool) {
        for table in tables.sorted(by: { ($0.section.version, $0.section) < ($1.section.version, $1.section) }) {
            guard table.section == .usage ? withUsage : table.section.version == 0 || !table.isEmpty else { continue }
            table.write(to: &writer, forHash: true)
        }
    }
}

extension Leaderboard {
    /// The part of `stateHash` for one leaderboard.
    func writeFingerprint(to writer: inout ByteWriter) {
        writer.writeVarint(UInt64(number))
        writer.writeRun(key.project)
        writer.writeRun(key.id)
        writer.write(seed)
        writer.write(createdAt.milliseconds)
        writer.write(updatedAt.milliseconds)
        writer.writeOptional(deadline)
        definition.write(to: &writer)
        writer.writeVarint(UInt64(allTime.count))
        allTime.content.write(to: &writer)
        for slot in seasons {
            writer.writeRun(slot.window)
            writer.writeRun(slot.season.id)
            writer.write(slot.season.start.milliseconds)
            writer.write(slot.closesAt.milliseconds)
            writer.write(UInt8(slot.isClosed ? 1 : 0))
            writer.writeVarint(UInt64(slot.isClosed ? slot.entryCount : slot.board?.count ?? 0))
            (slot.isClosed ? slot.content : slot.board?.content ?? .zero).write(to: &writer)
        }
        // Written last and only if set, so that the hash agrees with that of older versions.
        defer {
            if isOrderedByTime { writer.writeRun("by time") }
            if members.countsValues { writer.writeRun("values") }
            if !members.withdrawn.isEmpty { writer.writeVarint(UInt64(members.withdrawn.count)) }
            if members.daysFingerprint != 0 { writer.write(members.daysFingerprint) }
            if hasNotes { members.notes.content.write(to: &writer) }
            // The project's bans aren't part of a leaderboard: one on disk doesn't know them.
            for name in members.hiddenNames {
                writer.writeRun(name)
                writer.write(localMarks(of: name))
            }
        }
        for dimension in 0..<definition.dimensions.count {
            writer.writeVarint(UInt64(members.valueCount(dimension: dimension)))
            for name in members.valueNames(dimension: dimension) { writer.writeRun(name) }
        }
    }
}
