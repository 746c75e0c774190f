package import Leaderboards
import ShardModel

/// The keys that crossings have to themselves for a moment. Other commands wait for them.
///
/// Only the owner's memory has holds, and they lapse: nothing that is stored depends on them. A hold on the key of a
/// value store covers all of the project's keys that nobody else has.
package struct KeyHolds {
    /// How long a hold lasts unless it is renewed.
    private static let term = Duration.seconds(5)

    private var holds: [LeaderboardKey: UInt64] = [:]
    /// A holder's keys lapse together, so that renewing many takes no longer than renewing one.
    private var holders: [UInt64: (keyCount: Int, end: Duration)] = [:]
    /// The time that `pass` was told of. A shard that was paused or busy couldn't take renewals, so that doesn't count.
    private var age = Duration.zero
    /// Whether keys became free since the last `takeNews`.
    private var hasNews = false

    /// The projects whose keys are all held between the two visits of a joint round. These holds don't lapse.
    private var projects: [String] = []

    /// The long crossings that have lost their holds or their node. Their keys aren't known, so all of the project's are held.
    private var interruptions: [UInt64: (project: String, end: Duration)] = [:]

    /// The logged holds. Any attempt at their crossing may use the keys.
    private var locks: [LeaderboardKey: (crossing: UInt64, end: Duration)] = [:]

    /// The room in the plan that large ZADDs and MSETs have yet to use. It is freed with their keys.
    var reservations: [LeaderboardKey: Holdings] = [:]

    /// Names an attempt at a crossing. All attempts share the crossing's upper half.
    package static func holder(for crossing: UInt64, attempt: UInt32) -> UInt64 {
        (crossing >> 32) << 32 | UInt64(attempt)
    }

    package var isEmpty: Bool { !hasKeys && projects.isEmpty }
    package var hasKeys: Bool { !holds.isEmpty || !interruptions.isEmpty || !locks.isEmpty }
    package var hasProjects: Bool { !projects.isEmpty }

    /// Whether somebody else has the key.
    package func bars(_ key: LeaderboardKey, for holder: UInt64? = nil) -> Bool {
        if projects.contains(key.project) { return true }
        guard hasKeys else { return false }
        if let lock = locks[key] { return lock.crossing >> 32 != holder.map { $0 >> 32 } }
        if let other = holds[key] ?? holds[key.valueStore], other != holder { return true }
        return isInterrupted(key.project, for: holder)
    }

    /// The upper half of whatever has the key, which stays the same from one attempt to the next.
    package func occupant(of key: LeaderboardKey) -> UInt64? {
        let holder = locks[key]?.crossing ?? holds[key] ?? holds[key.valueStore]
        return (holder ?? interruptions.filter { $0.value.project == key.project }.keys.min()).map { $0 >> 32 }
    }

    mutating func lock(_ key: LeaderboardKey, for crossing: UInt64) {
        locks[key] = (crossing, age + Self.lockTerm)
    }

    mutating func unlock(_ key: LeaderboardKey, of crossing: UInt64) {
        if locks[key]?.crossing == crossing { (locks[key], hasNews) = (nil, true) }
    }

    private func isInterrupted(_ project: String, for holder: UInt64? = nil) -> Bool {
        if interruptions.isEmpty { return false }
        if let holder, interruptions.keys.contains(where: { $0 >> 32 == holder >> 32 }) { return false }
        return interruptions.values.contains { $0.project == project }
    }

    /// It lasts for two terms, because the finisher may first wait for the dead attempt's holds in other shards.
    mutating func noteInterruption(of crossing: UInt64, in project: String) {
        interruptions[crossing] = (project, age + Self.term * 2)
    }

    package mutating func endInterruption(of crossing: UInt64) {
        if interruptions.removeValue(forKey: crossing) != nil { hasNews = true }
    }

    /// Whether a crossing has the key.
    package func has(_ key: LeaderboardKey) -> Bool { occupant(of: key) != nil }

    package mutating func take(project: String) { if !projects.contains(project) { projects.append(project) } }

    package mutating func releaseProjects() {
        projects.removeAll(keepingCapacity: true)
        hasNews = true
    }

    package func has(_ key: LeaderboardKey, for holder: UInt64) -> Bool { holds[key] == holder }

    /// Precondition: none of them is barred.
    package mutating func take(_ keys: [LeaderboardKey], for holder: UInt64) {
        for key in keys {
            holders[holder, default: (0, age)].keyCount += 1
            if let former = holds.updateValue(holder, forKey: key) { countOff(former) }
        }
        renew(holder)
    }

    /// Keys that have lapsed stay free.
    package mutating func renew(_ holder: UInt64) { holders[holder]?.end = age + Self.term }

    package mutating func release(_ keys: [LeaderboardKey], of holder: UInt64) {
        for key in keys where has(key, for: holder) { free(key) }
    }

    /// Ends the holds of all attempts at a crossing. Its locks stay.
    package mutating func revoke(_ keys: [LeaderboardKey], from crossing: UInt64) {
        for key in keys where holds[key].map({ $0 >> 32 }) == crossing >> 32 { free(key) }
    }

    private mutating func free(_ key: LeaderboardKey) {
        if let holder = holds.removeValue(forKey: key) { countOff(holder) }
        hasNews = true
        if !reservations.isEmpty { reservations[key] = nil }
    }

    private mutating func countOff(_ holder: UInt64) {
        holders[holder]?.keyCount -= 1
        if holders[holder]?.keyCount == 0 { holders[holder] = nil }
    }

    package mutating func pass(_ time: Duration) {
        age += time
        for (crossing, interruption) in interruptions where interruption.end <= age { endInterruption(of: crossing) }
        let lapsed = holders.filter { $0.value.end <= age }
        if !lapsed.isEmpty { for (key, holder) in holds where lapsed[holder] != nil { free(key) } }
        for (key, lock) in locks where lock.end <= age { unlock(key, of: lock.crossing) }
    }

    package mutating func releaseAll() { pass(Self.lockTerm) }

    package mutating func takeNews() -> Bool { exchange(&hasNews, with: false) }

    /// How long a lock waits for its crossing, whose other shards may be without an owner.
    static let lockTerm = Duration.seconds(30)
}
