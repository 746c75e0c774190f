import Leaderboards
import ShardModel

/// The clear whose entries a level keeps. Both times are real.
struct KeptClear: FieldCoded {
    let clearedAt: Timestamp
    let until: Timestamp

    static let layout = Layout(Self.init, .time(\.clearedAt), .time(\.until))
}

/// What the clear of a level has taken from one player.
struct ClearedPlayer: FieldCoded {
    struct Kept: FieldCoded {
        enum Owner: UInt8, ByteCodedCase {
            case level
            /// An entry in a season of the mix that has gone too. Only its `values` are needed, since the rest is derived.
            case mix
            /// A level of another dimension.
            case crossing
        }

        let owner: Owner
        /// Set for `crossing`.
        var crossing: FeedEvent.Dimension?
        /// Nil for all-time.
        let season: SeasonName?
        let entry: StoredEntry

        static let layout = Layout(
            Self.init, .value(\.owner), .optional(\.crossing), .optional(\.season), .value(\.entry))
    }

    let user: [UInt8]
    /// Players return in this order, which keeps that of equal scores.
    let place: UInt32
    let entries: [Kept]

    static let layout = Layout(Self.init, .bytes(\.user), .fixed(\.place), .value(\.entries))
}

extension Note {
    static let clearedEntries: [UInt8] = [0xF2]
    fileprivate static let clearedPlaces: [UInt8] = [0xF3]

    static func clearedPlayer(_ user: [UInt8]) -> [UInt8] {
        var writer = ByteWriter(capacity: user.count + 16)
        writer.writeRun(user)
        return [0xF1] + writer.bytes
    }

    /// Has the player's name.
    static func clearedPlace(_ place: UInt32) -> [UInt8] {
        clearedPlaces + withUnsafeBytes(of: place.bigEndian) { Array($0) }
    }
}

extension Leaderboard {
    var clearedEntries: KeptClear? { hasNotes && kind.isLevel ? members.notes.decoded(Note.clearedEntries) : nil }

    func clearedPlayer(_ user: [UInt8]) -> ClearedPlayer? {
        hasNotes && kind.isLevel ? members.notes.decoded(Note.clearedPlayer(user)) : nil
    }

    var nextClearedPlayer: ClearedPlayer? {
        guard hasNotes, let note = members.notes.first(1, withPrefix: Note.clearedPlaces).first else { return nil }
        return note.value.flatMap(clearedPlayer)
    }

    /// O(players).
    var clearedEntryCount: Int {
        var count = 0
        members.notes.forEachNote(withPrefix: Note.clearedPlaces) { _, _ in count += 1 }
        return count
    }

    /// Part of applying a player's removal, so it logs nothing.
    func dropClearedEntries(of user: UnsafeRawBufferPointer) {
        guard hasNotes, kind.isLevel, case let user = Array(user), let kept = clearedPlayer(user) else { return }
        for ranking in kept.rankings { members.setAttachmentLink(nil, of: user, in: ranking.cleared) }
        changeNotes { $0[Note.clearedPlayer(user)] = nil }
        changeNotes { $0[Note.clearedPlace(kept.place)] = nil }
        if members.notes.contains(prefix: Note.clearedPlaces) { return }
        for ranking in members.rankingsWithAttachments where ranking.window.hasPrefix(SeasonName.clearedPrefix) {
            members.removeAttachments(in: ranking, isDeferred: false)
        }
    }
}

/// Operation 128 (log revision 4): u32 the level's number, u8 the step, run user.
struct ClearedEntriesOperation: SimpleOperation, FieldCoded {
    enum Step: UInt8, ByteCodedCase {
        case keepAttachments
        /// Both also drop what is kept.
        case returnAttachments, drop
    }

    var tag: OperationTag { .clearedEntries }

    let leaderboard: UInt32
    let step: Step
    let user: [UInt8]

    func apply(to level: Leaderboard) {
        let members = level.members
        for ranking in level.clearedPlayer(user)?.rankings ?? [] {
            if step == .keepAttachments {
                members.setAttachmentLink(members.attachmentLink(of: user, in: ranking), of: user, in: ranking.cleared)
            } else if step == .returnAttachments, let link = members.attachmentLink(of: user, in: ranking.cleared),
                level.isOpen(ranking, withEntryOf: user)
            {
                members.setAttachmentLink(link, of: user, in: ranking)
            }
        }
        if step == .keepAttachments { return }
        user.withUnsafeBytes(level.dropClearedEntries)
        if let member = members.find(user), !level.hasClosedSeasons, level.draftSlotCount == 0,
            !level.isInOpenBoard(member)
        {
            members.release(member)
        }
    }

    static let layout = Layout(Self.init, .fixed(\.leaderboard), .value(\.step), .bytes(\.user))
}

extension Leaderboard {
    /// Sealed seasons don't count, since only some replicas have them in memory.
    fileprivate func isOpen(_ ranking: SeasonName, withEntryOf user: [UInt8]) -> Bool {
        if ranking == .allTimeRanking { return storedEntry(of: user, in: nil) != nil }
        guard let index = index(ofSeason: ranking.id, window: ranking.window), !seasons[index].isClosed else {
            return false
        }
        return storedEntry(of: user, in: ranking) != nil
    }
}

extension ClearedPlayer {
    fileprivate var rankings: [SeasonName] {
        entries.filter { $0.owner == .level }.map { $0.season ?? .allTimeRanking }
    }
}

extension SeasonName {
    fileprivate static let clearedPrefix = "\u{4}"

    /// Has the attachments of the cleared entries.
    fileprivate var cleared: SeasonName { SeasonName(window: Self.clearedPrefix + window, id: id) }
}
