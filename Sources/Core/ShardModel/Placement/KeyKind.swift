package import Leaderboards

/// The kind of state under a key of a shard. `policy` says how each lifecycle operation treats it.
///
/// Internal kinds are encoded in the id. Most use a character that no client can send, but a Redis key can have the id
/// of a level, so the definition decides there. Invariant: a client's key has one of the first four kinds.
package enum KeyKind: CaseIterable, Sendable {
    /// A leaderboard with a definition.
    case leaderboard
    /// A Redis sorted set.
    case sortedSet
    /// A Redis string, hash or set that an earlier release stored under its own key.
    case legacyValue
    /// One of the three above, whose definition hasn't been read.
    case clientKey
    /// The ranking of a leaderboard's runs with one value of a dimension.
    case level
    /// A leaderboard's scores under other rules, as an earlier release stored them.
    case legacyDraft
    /// A project's Redis strings, hashes and sets.
    case valueStore
    /// A project's profiles and accounts.
    case playerDirectory
    /// Temporary data of a Redis command or a restore. See `LeaderboardKey.Purpose`.
    case scratch
    /// A leaderboard in the trash.
    case deleted
    /// A level or legacy draft of a leaderboard in the trash.
    case deletedLevel
    /// An expiring record of a deletion, an undeletion or erasures.
    case tombstone

    package init(_ key: LeaderboardKey, _ definition: LeaderboardDefinition) {
        self = key.kind
        if definition.isPlainSet, mayBeClientKey {
            self = definition.isValueStore ? .legacyValue : .sortedSet
        } else if self == .clientKey {
            self = .leaderboard
        } else if self == .scratch, !definition.isPlainSet {
            // A dimension's value can end like a scratch key.
            self = .level
        }
    }

    package typealias Policy = (
        isListed: Bool, counted: Counting, isFlushed: Bool, erased: Erasing, moved: Moving, restored: Restoring,
        events: Events
    )

    // swift-format-ignore
    package var policy: Policy {
        switch self {
        //                      listed counted      flushed erased      moved       restored           events
        case .leaderboard:     (true,  .keyAndSize, false,  .byKey,     .byKey,     .always,           .always)
        case .sortedSet:       (true,  .keyAndSize, true,   .byKey,     .byKey,     .always,           .ifAdopted)
        case .legacyValue:     (true,  .keyAndSize, true,   .never,     .byKey,     .always,           .never)
        case .clientKey:       (true,  .keyAndSize, true,   .byKey,     .byKey,     .always,           .always)
        case .level:            (false, .size,       false,  .withOwner, .withOwner, .withOwner,        .never)
        case .legacyDraft:     (false, .size,       false,  .withOwner, .withOwner, .never,            .never)
        case .valueStore:      (false, .size,       true,   .never,     .byValue,   .byValue,          .never)
        case .playerDirectory: (false, .size,       false,  .byProfile, .byKey,     .intoOtherProject, .never)
        case .scratch:         (false, .size,       true,   .never,     .byKey,     .never,            .never)
        case .deleted:         (false, .nothing,    false,  .byKey,     .withOwner, .never,            .never)
        case .deletedLevel:     (false, .nothing,    false,  .withOwner, .withOwner, .never,            .never)
        case .tombstone:       (false, .nothing,    false,  .never,     .withOwner, .never,            .never)
        }
    }

    /// What counts towards the project's quotas. The size is in entries and stored bytes.
    package enum Counting: Sendable { case keyAndSize, size, nothing }
    /// How the erasure of a player reaches it. The *owner* is the leaderboard that its id names.
    package enum Erasing: Sendable { case byKey, withOwner, byProfile, never }
    /// What decides its shard after resharding.
    package enum Moving: Sendable { case byKey, withOwner, byValue }
    /// Whether a partial restore copies it from a backup.
    package enum Restoring: Sendable { case always, withOwner, byValue, intoOtherProject, never }
    package enum Events: Sendable { case always, ifAdopted, never }

    /// Whether it ranks scores that were submitted to its owner.
    package var isLevel: Bool { policy.erased == .withOwner }
    /// Whether it's a leaderboard that a client has defined, even if it's deleted.
    package var mayOwnLevels: Bool { self == .leaderboard || self == .deleted }
    package var holdsValues: Bool { self == .valueStore || self == .legacyValue }
    package var holdsSortedSet: Bool { self == .sortedSet || self == .scratch }
    package var isInTrash: Bool { self == .deleted || self == .deletedLevel || self == .tombstone }
    /// Whether a client can have a key for which `LeaderboardKey.kind` returns this.
    package var mayBeClientKey: Bool { self == .clientKey || self == .level || self == .legacyDraft }

    /// Whether calls about a leaderboard find it by its key.
    package var isAddressable: Bool {
        switch self {
        case .leaderboard, .sortedSet, .clientKey, .level, .legacyDraft, .scratch: true
        case .legacyValue, .valueStore, .playerDirectory, .deleted, .deletedLevel, .tombstone: false
        }
    }
}

extension LeaderboardKey {
    /// The kind as far as the id shows it. A Redis key can pass for a level here, so prefer the kind that a shard keeps.
    package var kind: KeyKind {
        if isTrashed {
            if DeletedLeaderboard(trashKey: self)?.entryCount ?? 0 < 0 { return .tombstone }
            return untrashed.id.utf8.contains(1) ? .deletedLevel : .deleted
        }
        if isHidden { return isDirectory ? .playerDirectory : .scratch }
        guard let end = id.utf8.firstIndex(of: 1) else {
            return id.utf8.elementsEqual(Self.valueStoreID.utf8) ? .valueStore : .clientKey
        }
        let rest = id.utf8[end...]
        guard LeaderboardDefinition.isID(id.utf8[..<end]), rest.dropFirst().contains(1) else { return .clientKey }
        return rest.elementsEqual(Self.draftEnding.utf8) ? .legacyDraft : .level
    }
}

extension LeaderboardDefinition {
    /// Value stores are plain sets in all that concerns whole keys.
    package static let valueStore = LeaderboardDefinition(
        columns: [Column(name: "shelf", type: .decimal, order: .ascending, operator: .latest)], tie: .member, version: 0
    )

    fileprivate var isValueStore: Bool { columns.first?.name == Self.valueStore.columns[0].name }
}
