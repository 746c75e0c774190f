package import Leaderboards
import NameRules
package import ShardModel

extension Profiles {
    package func profileName(of user: [UInt8], in project: String) -> String? {
        shard.directory.leaderboard(of: project)?.members.notes.storedName(ProfileKey(user: user))?.text
    }

    package func profileData(of user: [UInt8], in project: String) -> ProfileData {
        var data = ProfileData()
        data.name = profileName(of: user, in: project)
        let hashes = shard.directory.note(ProfileKey(user: user).resets, of: project) ?? []
        data.resetCount = hashes.count / IndexedName.hashByteCount
        return data
    }

    package func names(of users: [[UInt8]], in project: String, since revision: ContentHash, at now: Timestamp)
        -> NameLookup
    {
        var lookup = NameLookup()
        guard let directory = shard.directory.leaderboard(of: project) else { return lookup }
        directory.lastUse = max(now, shard.time)
        let notes = directory.members.notes
        lookup.revision = notes.content
        lookup.hasNames = ProfileKey.tags.contains(notes.firstKey(from: [ProfileKey.tags.lowerBound])?.first ?? 0)
        lookup.renamed = directory.members.renames?.renamed(from: revision, to: notes.content)
        lookup.profiles = users.compactMap { user in
            notes.storedName(ProfileKey(user: user)).map { Profile(user: user, name: $0.text) }
        }
        guard notes.hasProfileDetails else { return lookup }
        lookup.hasNames = true
        lookup.hasAnonymous = notes.firstKey(from: [ProfileKey.anonymityTag])?.first == ProfileKey.anonymityTag
        lookup.details = users.compactMap { user in
            notes.details(ProfileKey(user: user)).map { (user, ProfileDetails($0)) }
        }
        return lookup
    }

    /// The profiles whose names begin with `prefix`, then those whose ids do.
    ///
    /// - Parameter viewer: the only banned player to include; nil includes all. A player finds no other anonymous one.
    package func profiles(matching prefix: String, in project: String, limit: Int, seenBy viewer: [UInt8]?) -> [Profile]
    {
        guard limit > 0, let notes = shard.directory.leaderboard(of: project)?.members.notes else { return [] }
        var (found, seen) = ([Profile](), Set<[UInt8]>())
        /// Returns whether there is room for more.
        func add(_ user: [UInt8], _ name: StoredName) -> Bool {
            if viewer?.isEmpty == false, user != viewer, notes[ProfileKey(user: user).anonymity] != nil { return true }
            let isHidden = viewer != nil && user != viewer && shard.bans.hasBan(on: user, in: project)
            if !isHidden, seen.insert(user).inserted { found.append(Profile(user: user, name: name.text)) }
            return found.count < limit
        }
        let tag = [ProfileKey.searchTag]
        let spellings = SearchVariants.of(Nickname.searchKey(ofPrefix: prefix)) {
            notes.firstKey(from: tag + $0)?.starts(with: tag + $0) == true
        }
        for start in spellings.map({ tag + $0 }) where found.count < limit {
            notes.forEach(from: start) { key, _ in
                guard start.count > 1, key.starts(with: start), let end = key.firstIndex(of: 0) else { return false }
                guard let profile = notes.profile(at: Array(key[(end + 1)...])) else { return true }
                return add(profile.key.user, profile.name)
            }
        }
        // Players could otherwise guess ids letter by letter.
        if viewer?.isEmpty == false { return found }
        let id = Array(prefix.utf8)
        for bound in ProfileKey.lowerBounds(ofPrefix: id) where found.count < limit {
            notes.forEach(from: bound) { key, value in
                guard key.first == bound.first else { return false }
                let user = ProfileKey(bytes: Array(key)).user
                return user.starts(with: id) && add(user, StoredName(bytes: Array(value)))
            }
        }
        return found
    }
}
