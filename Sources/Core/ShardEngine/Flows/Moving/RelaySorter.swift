internal import Leaderboards
package import ShardModel

/// Why a parent's operations can't be relayed.
package struct RelayError: Error, Hashable {
    package let reason: String
}

/// Sorts the operations of a `RelayJournal` by the children that get their leaderboards.
package struct RelaySorter: Sendable {
    private let layout: ShardLayout
    private let children: [Int]
    private let isSeparating: Bool
    private let division: Division?
    private let checkpointNumber: UInt64
    /// By leaderboard number. Only a value store goes to several children.
    private var destinations: [UInt32: [Int]]
    private var changed: Set<UInt32> = []
    /// What children need before the first operation, and parcels lack.
    private var preamble: [UInt8]?

    /// - Parameter belongings: what the children have received
    package init(after belongings: MigrationSet, of parent: Int, _ layout: ShardLayout) {
        (self.layout, children, isSeparating) = (layout.completed, layout.children(of: parent), layout.isSeparating)
        (checkpointNumber, destinations) = (belongings.recordNumber, belongings.destinations)
        division = belongings.division
        guard belongings.archiveByteCountMax > 0 else { return }
        var record = RecordBuilder(time: belongings.time)
        record.begin(.requestArchive)
        RequestArchiveOperation.limit(byteCount: belongings.archiveByteCountMax).write(to: &record.writer)
        preamble = record.payload
    }

    /// Takes some records from the parent's journal. Returns a relay for each child that they concern.
    ///
    /// - Parameter isSealed: whether writes have stopped and no operation is in an open record. The relays that empty
    ///   the journal then let all children compare their leaderboards with the parent's.
    package mutating func next(from parent: Shard, isSealed: Bool) throws(RelayError) -> [Int: Relay] {
        guard parent.journal?.hasOverflowed == false, let entries = parent.journal?.takeSome() else {
            throw RelayError(reason: "writes arrive faster than they can be relayed")
        }
        var relays: [Int: Relay] = [:]
        if let preamble = preamble.take() {
            for child in children { relays[child, default: Relay()].payloads = [preamble] }
        }
        do {
            for entry in entries where entry.number > checkpointNumber { try sort(entry, of: parent, into: &relays) }
        } catch {
            throw error as? RelayError ?? RelayError(reason: "\(error)")
        }
        if isSealed, parent.journal?.byteCount == 0 { try addFingerprints(of: parent, to: &relays) }
        for child in relays.keys { relays[child]?.nextNumber = parent.nextNumber }
        return relays
    }

    private func addFingerprints(of parent: Shard, to relays: inout [Int: Relay]) throws(RelayError) {
        for (number, residency) in parent.leaderboards
        where residency.key.kind != .clientKey || changed.contains(number) {
            // Unless the division goes by kind, a set that is named like a level changes sides with that leaderboard.
            let heirs = heirs(of: residency.key, in: parent)
            guard heirs == destinations[number] ?? [] else { throw Self.crossing }
            guard changed.contains(number), case .resident(let leaderboard) = residency else { continue }
            let hash = leaderboard.fingerprint.low
            for child in heirs { relays[child, default: Relay()].fingerprints[number] = hash }
        }
    }

    private mutating func sort(_ entry: RelayJournal.Entry, of parent: Shard, into relays: inout [Int: Relay]) throws {
        guard let starts = entry.starts else { throw RelayError(reason: "a record is older than the journal") }
        var payloads: [Int: [UInt8]] = [:]
        for (start, end) in zip(starts, starts.dropFirst() + [entry.payload.count]) {
            let bytes = entry.payload[start..<end]
            let subject = try bytes.withUnsafeBytes { try OperationSubject($0) }
            let heirs = try heirs(of: subject, in: parent)
            for child in heirs {
                payloads[child, default: Array(entry.payload[..<starts[0]])] += bytes
                for number in subject.numbers {
                    changed.insert(number)
                    let isRedefined = subject.redefines || relays[child]?.named[number] == true
                    relays[child, default: Relay()].named[number] = isRedefined
                }
            }
        }
        for (child, payload) in payloads { relays[child, default: Relay()].payloads.append(payload) }
    }

    private mutating func heirs(of subject: OperationSubject, in parent: Shard) throws(RelayError) -> [Int] {
        let known = subject.numbers.first.flatMap { destinations[$0] } ?? []
        switch subject.scope {
        case .nothing: return []
        case .shard: return children
        case .project(let project): return heirs(of: project)
        case .key(let key):
            let heirs = heirs(of: key, in: parent)
            if let created = subject.numbers.first, !heirs.isEmpty { destinations[created] = heirs }
            return heirs
        case .leaderboard: return known
        case .ids(let ids):
            if !known.isEmpty { for number in subject.numbers { destinations[number] = known } }
            if isSeparating { return known }
            guard let project = subject.numbers.last.flatMap({ parent.leaderboards[$0]?.key.project }),
                ids.allSatisfy({ heirs(of: LeaderboardKey(project: project, id: $0), in: parent) == known })
            else { throw Self.crossing }
            return known
        case .parcel: throw RelayError(reason: "a leaderboard is being restored or moved between regions")
        }
    }

    private func heirs(of project: String) -> [Int] { children.filter { layout.shard($0, serves: project) } }

    private func heirs(of key: LeaderboardKey, in parent: Shard) -> [Int] {
        if key.isSpreadValueStore { return heirs(of: key.project) }
        let shard = layout.shard(of: parent.anchor(of: key, in: division))
        return shard == parent.id.number ? [] : [shard]
    }

    private static let crossing = RelayError(reason: "a command has used keys that go to different shards")
}
