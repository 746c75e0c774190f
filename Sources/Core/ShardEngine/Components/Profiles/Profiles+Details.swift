package import NameRules
package import ShardModel

extension Profiles {
    /// A `name` of nil keeps the name, and `.some(nil)` removes it.
    package typealias Change = (user: [UInt8], name: Nickname??, fields: ProfileFields)

    package func details(of user: [UInt8], in project: String) -> ProfileFields? {
        shard.directory.leaderboard(of: project)?.members.notes.details(ProfileKey(user: user))
    }

    /// Changes names and details in one step. A player whose name is refused keeps their details too.
    package func setProfiles(
        _ changes: [Change], in project: String, from source: NameSource, areUnique: Bool,
        into record: inout RecordBuilder
    ) throws(Refusal) -> [NamingOutcome] {
        if changes.contains(where: { $0.user.contains(0) }) { throw .unknownUser }
        var found = shard.directory.leaderboard(of: project)
        // Players who have a profile can change it, and so become anonymous, even in a project that is over its limit.
        var growth = 0
        for change in changes where profileName(of: change.user, in: project) == nil {
            let fields = ProfileFields().applying(change.fields)
            if fields.isEmpty || found?.members.notes.details(ProfileKey(user: change.user)) != nil { continue }
            growth += change.user.count + fields.encoded.count
        }
        try shard.account(of: project).require(Holdings(storedBytes: growth))
        let names = changes.compactMap { change in change.name.map { (user: change.user, name: $0) } }
        var named = try setNames(names, in: project, from: source, areUnique: areUnique, into: &record)[...]
        found = shard.directory.leaderboard(of: project)
        if found == nil, growth > 0 { found = try shard.directory.create(for: project, into: &record) }
        let outcomes: [NamingOutcome] = changes.map { $0.name == nil ? .done : named.removeFirst() }
        guard let directory = found else { return outcomes }
        for (change, outcome) in zip(changes, outcomes) where outcome == .done {
            let key = ProfileKey(user: change.user)
            let old = directory.members.notes.details(key) ?? ProfileFields()
            let new = old.applying(change.fields)
            if new == old { continue }
            shard.directory.write(key.notes(storing: new), to: directory, renaming: change.user, into: &record)
        }
        return outcomes
    }

    /// For an erasure that leaves the player's ID in other players' lists.
    func keepAnonymity(after erasure: PlayerErasure) {
        let (directory, user, key) = (erasure.leaderboard, erasure.user, ProfileKey(user: erasure.user))
        guard directory.members.notes[key.anonymity] != nil else { return }
        let notes = key.notes(storing: ProfileDetails.anonymous.fields)
        erasure.finish(logging: 2 * key.bytes.count + 64) {
            shard.directory.write(notes, to: directory, renaming: user, into: &$0)
        }
    }
}

extension ProfileKey {
    func notes(storing fields: ProfileFields) -> [DirectoryNote] {
        [
            DirectoryNote(details, fields.isEmpty ? nil : fields.encoded),
            DirectoryNote(anonymity, fields.isAnonymous == true ? [] : nil),
        ]
    }
}

extension Notes {
    var hasProfileDetails: Bool { firstKey(from: [ProfileKey.detailsTag])?.first == ProfileKey.detailsTag }

    func details(_ key: ProfileKey) -> ProfileFields? {
        // An unreadable note must not expose its player.
        self[key.details].map { (try? ProfileFields.decode($0)) ?? ProfileDetails.anonymous.fields }
    }
}
