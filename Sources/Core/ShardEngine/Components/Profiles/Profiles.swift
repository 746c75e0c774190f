package import NameRules
package import ShardModel

/// Changes of profiles. The log has only the resulting notes, so replay doesn't depend on Unicode tables or settings.
package struct Profiles {
    let shard: Shard

    /// How many reset names are remembered for a player.
    static let resetCountMax = 16

    package func setNames(
        _ changes: [(user: [UInt8], name: Nickname?)], in project: String, from source: NameSource, areUnique: Bool,
        into record: inout RecordBuilder
    ) throws(Refusal) -> [NamingOutcome] {
        if changes.contains(where: { $0.user.contains(0) }) { throw .unknownUser }
        // Players who have a name can change it, even in a project that is over its limit.
        var growth = 0
        for change in changes {
            guard let name = change.name, profileName(of: change.user, in: project) == nil else { continue }
            growth += change.user.count + name.text.utf8.count + name.searchKey.count
        }
        try shard.account(of: project).require(Holdings(storedBytes: growth))
        var found = shard.directory.leaderboard(of: project)
        if found == nil, growth > 0 { found = try shard.directory.create(for: project, into: &record) }
        guard let directory = found else { return changes.map { _ in .done } }
        var outcomes: [NamingOutcome] = []
        for change in changes {
            let key = ProfileKey(user: change.user)
            let outcome = directory.members.notes.outcome(of: change.name, for: key, source, isUnique: areUnique)
            outcomes.append(outcome)
            guard outcome == .done else { continue }
            var notes = directory.members.notes.changes(naming: key, change.name, isFromMetadata: source == .metadata)
            if source == .moderator { notes.append(DirectoryNote(key.resets, nil)) }
            if !notes.isEmpty { shard.directory.write(notes, to: directory, renaming: change.user, into: &record) }
        }
        return outcomes
    }

    /// Removes a player's name, and keeps them from using it again. Returns whether they had one.
    package func resetName(of user: [UInt8], in project: String, into record: inout RecordBuilder) -> Bool {
        let key = ProfileKey(user: user)
        guard let directory = shard.directory.leaderboard(of: project),
            let old = directory.members.notes.storedName(key)
        else {
            return false
        }
        var hashes = directory.members.notes[key.resets] ?? []
        if let name = old.nickname { hashes += IndexedName(name).hash }
        let resets = DirectoryNote(key.resets, Array(hashes.suffix(Self.resetCountMax * IndexedName.hashByteCount)))
        shard.directory.write(
            directory.members.notes.changes(naming: key, nil) + [resets], to: directory, renaming: user, into: &record)
        return true
    }

    /// For a login that now stands for a guest. No request could reach its own details, nor would the guest's erasure.
    package func removeDetails(of login: [UInt8], in project: String, into record: inout RecordBuilder) {
        guard details(of: login, in: project) != nil, let directory = shard.directory.leaderboard(of: project) else {
            return
        }
        let notes = ProfileKey(user: login).notes(storing: ProfileFields())
        shard.directory.write(notes, to: directory, renaming: login, into: &record)
    }

    /// - Parameter keepsResets: for players who erase themselves, which must not undo moderation
    private func erase(
        _ user: [UInt8], from directory: Leaderboard, keepsResets: Bool, into record: inout RecordBuilder
    ) {
        let key = ProfileKey(user: user)
        var notes = directory.members.notes.changes(naming: key, nil) + key.notes(storing: ProfileFields())
        if !keepsResets { notes.append(DirectoryNote(key.resets, nil)) }
        shard.directory.write(notes, to: directory, renaming: user, into: &record)
    }
}

extension Notes {
    /// A name whose hash has this many holders counts as taken, whatever their names.
    private static let comparedNameCountMax = 16

    func storedName(_ key: ProfileKey) -> StoredName? { self[key.bytes].map(StoredName.init(bytes:)) }

    /// The profile that a reference of an index stands for.
    func profile(at reference: [UInt8]) -> (key: ProfileKey, name: StoredName)? {
        first(1, withPrefix: reference).first.map { (ProfileKey(bytes: $0.key), StoredName(bytes: $0.value ?? [])) }
    }

    fileprivate func outcome(of name: Nickname?, for key: ProfileKey, _ source: NameSource, isUnique: Bool)
        -> NamingOutcome
    {
        let (old, resets) = (storedName(key), self[key.resets])
        if source == .metadata, resets != nil || old?.isFromMetadata == false { return .overridden }
        // Duplicates from before names were unique stay valid.
        guard let name, name.text != old?.text else { return .done }
        if let resets, source != .moderator {
            let hash = IndexedName(name).hash
            let starts = stride(from: 0, to: resets.count, by: hash.count)
            if starts.contains(where: { resets[$0...].starts(with: hash) }) { return .barred }
        }
        return isUnique && isTaken(name, except: key) ? .taken : .done
    }

    private func isTaken(_ name: Nickname, except key: ProfileKey) -> Bool {
        let prefix = IndexedName(name).uniquenessPrefix
        let holders = first(Self.comparedNameCountMax, withPrefix: prefix)
        if holders.count == Self.comparedNameCountMax { return true }
        return holders.contains { note in
            guard let holder = profile(at: Array(note.key.dropFirst(prefix.count))) else { return false }
            return holder.key.bytes != key.bytes && holder.name.nickname?.resembles(name) == true
        }
    }

    /// The notes that set or remove a name, in the order in which they must be written.
    fileprivate func changes(naming key: ProfileKey, _ name: Nickname?, isFromMetadata: Bool = false) -> [DirectoryNote]
    {
        let (old, stem) = (storedName(key), key.stem)
        let new = name.map { StoredName(text: $0.text, isFromMetadata: isFromMetadata, indexed: IndexedName($0)) }
        if old?.bytes == new?.bytes { return [] }
        var notes = [DirectoryNote(key.bytes, new?.bytes)]
        if let indexed = old?.indexed {
            notes += indexed.removals(key.bytes) + indexed.removals(stem)
        }
        guard let new else { return notes }
        let others = first(2, withPrefix: stem).filter { $0.key != key.bytes }
        // The stem is about to become ambiguous.
        if old == nil, others.count == 1 {
            let indexed = StoredName(bytes: others[0].value ?? []).indexed
            notes += indexed.removals(stem) + indexed.additions(others[0].key)
        }
        return notes + new.indexed.additions(others.isEmpty ? stem : key.bytes)
    }
}

extension Profiles: ShardComponent {
    static var storage: [ComponentStorage] {
        [
            .notes([
                "\u{80}": nil, "\u{81}": nil, "\u{82}": nil, "\u{83}": nil, "\u{88}": nil, "\u{89}": nil, "\u{8A}": nil,
                "\u{C3}": ProfileFields.self, "\u{C4}": nil,
            ])
        ]
    }
    static let payer = Payer.player

    func handle(_ event: LifecycleEvent, into record: inout RecordBuilder) {
        switch event {
        case .erasure(let erasure), .selfErasure(let erasure):
            let (directory, user, isOwn) = (erasure.leaderboard, erasure.user, erasure.kind != .complete)
            guard directory.kind.policy.erased == .byProfile else { return }
            erasure.changes.append { erase(user, from: directory, keepsResets: isOwn, into: &$0) }
        case .creation, .redefinition, .reranking, .deletion, .undeletion, .partialRestore, .projectErasure, .purge,
            .closing, .rewrite, .retirement, .levelClear:
            break
        }
    }

    func mayClose(_: Leaderboard.SeasonSlot, of _: Leaderboard, into _: inout RecordBuilder) -> Bool { true }
    func holds(on _: Prize) -> PrizeHolds { [] }

    /// An export asks for the profile once, with `profileData`.
    func export(_ user: [UInt8], from leaderboard: Leaderboard, to data: inout PlayerData) {}
}

extension Shard {
    package var profiles: Profiles { Profiles(shard: self) }
}
