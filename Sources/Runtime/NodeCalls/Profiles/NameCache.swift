import Leaderboards
import ShardModel

/// The recently shown names of all projects, and the knowledge that a player has none. Times are uptimes.
///
/// Invariant: a project's names are those of its roster at `Project.revision`.
struct NameCache {
    /// The oldest revision whose names are used. Streams need the rest of the promised 2 s.
    static let ageMax = Duration.milliseconds(1200)
    /// The same while the roster doesn't respond.
    static let outageAgeMax = Duration.seconds(60)
    /// From this age on, a read revalidates the names in the background.
    static let refreshAge = Duration.milliseconds(300)
    static let countMax = 48_000
    /// After this time without reads, the next reader waits for an unreachable roster again.
    private static let outageMemory = Duration.seconds(3)
    private static let projectCountMax = 100_000

    struct Project {
        var revision = ContentHash.zero
        var hasNames = false
        var hasAnonymous = false
        /// Whether the last lookup failed or timed out. Readers don't wait then.
        var isUnreachable = false
        /// When `revision` was known to be current.
        fileprivate var checkedAt: Duration?
        fileprivate var nextRefresh = Duration.zero
        /// When this node last changed a name.
        fileprivate var changedAt = Duration.zero
        /// Marks the project's slots. A new one drops them all.
        fileprivate var epoch: UInt64 = 0

        /// Until then a reader neither finds the names too old nor has to revalidate them.
        var quietUntil: Duration { min(nextRefresh, (checkedAt ?? .zero) + NameCache.ageMax) }

        func isUsable(at now: Duration) -> Bool {
            guard let checkedAt else { return false }
            return now - checkedAt <= (isUnreachable ? NameCache.outageAgeMax : NameCache.ageMax)
        }
    }

    private struct Slot {
        let epoch: UInt64
        let user: [UInt8]
        let appearance: Appearance
    }

    private var projects: [String: Project] = [:]
    /// Owners are hashes of projects' IDs.
    private var slots = FairShare<Int>.Table<UInt64, Slot>(capacity: countMax)
    private var lastEpoch: UInt64 = 0

    mutating func project(_ id: String) -> Project {
        if let project = projects[id] { return project }
        if projects.count >= Self.projectCountMax { projects = [:] }
        var project = Project()
        project.epoch = nextEpoch()
        projects[id] = project
        return project
    }

    /// The same for a reader.
    mutating func project(_ id: String, readAt now: Duration) -> Project {
        var project = project(id)
        if project.isUnreachable, now - project.nextRefresh > Self.outageMemory {
            project.isUnreachable = false
            projects[id] = project
        }
        return project
    }

    /// Nil on a miss.
    func appearance(of user: [UInt8], in project: Project) -> Appearance? {
        let key = Profile.cacheKey(of: user) ^ project.epoch
        guard let found = slots[key], found.epoch == project.epoch, found.user == user else { return nil }
        return found.appearance
    }

    /// Whether the caller must revalidate the project's names in the background.
    mutating func claimRefresh(of id: String, _ project: Project, at now: Duration) -> Bool {
        guard now >= project.nextRefresh, project.isUnreachable || project.isUsable(at: now) else { return false }
        projects[id]?.nextRefresh = now + Self.refreshAge
        return true
    }

    /// - Parameter time: when the answer was current, at the earliest
    mutating func learn(_ lookup: NameLookup, from question: NamesQuestion, at time: Duration) {
        var project = project(question.project)
        defer { projects[question.project] = project }
        project.isUnreachable = false
        if lookup.revision != project.revision {
            // Another answer came first, and may be newer.
            guard question.revision == project.revision else { return }
            for key in lookup.renamed ?? [] { slots.remove(key ^ project.epoch) }
            if lookup.renamed == nil { project.epoch = nextEpoch() }
            project.revision = lookup.revision
        }
        project.checkedAt = max(time, project.checkedAt ?? time)
        project.nextRefresh = max(time + Self.refreshAge, project.nextRefresh)
        project.hasNames = lookup.hasNames || time < project.changedAt
        project.hasAnonymous = lookup.hasAnonymous || (project.hasAnonymous && time < project.changedAt)
        guard lookup.hasNames else { return }
        var (profiles, details) = (lookup.profiles[...], lookup.details[...])
        let owner = question.project.hashValue
        for user in question.users {
            let name = profiles.first?.user == user ? profiles.removeFirst().name : nil
            let own = details.first?.user == user ? details.removeFirst().details : nil
            let slot = Slot(epoch: project.epoch, user: user, appearance: Appearance(name: name, details: own))
            slots.set(slot, for: Profile.cacheKey(of: user) ^ project.epoch, owner: owner)
        }
    }

    mutating func noteFailure(of id: String, at now: Duration) {
        projects[id]?.isUnreachable = true
        projects[id]?.nextRefresh = now + Self.refreshAge
    }

    mutating func invalidate(_ users: [[UInt8]], in id: String, at now: Duration, anonymizes: Bool = false) {
        var project = project(id)
        if anonymizes { project.hasAnonymous = true }
        for user in users { slots.remove(Profile.cacheKey(of: user) ^ project.epoch) }
        (project.hasNames, project.changedAt) = (true, now)
        projects[id] = project
    }

    private mutating func nextEpoch() -> UInt64 {
        lastEpoch &+= 0x9E37_79B9_7F4A_7C15
        return lastEpoch
    }
}
