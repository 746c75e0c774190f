/// The days on which players have played, before they are compared with what is known about them.
///
/// Counting a visit twice changes nothing, and the order doesn't matter within `PlayerDays.reach`. So visits can wait
/// and be counted in bulk.
package struct Visits: Sendable {
    package struct Group: Hashable, Sendable {
        package let project: String
        package let day: Int

        package init(project: String, day: Int) { (self.project, self.day) = (project, day) }
    }

    /// A player may be repeated.
    package var groups: [Group: [PlayerDigest]] = [:]

    package init() {}

    package var count: Int { groups.values.reduce(0) { $0 + $1.count } }

    /// Each player once, in order.
    package var players: [PlayerDigest] {
        var players: [PlayerDigest] = []
        for player in groups.values.joined().sorted() where player != players.last { players.append(player) }
        return players
    }

    /// The players whose days change, and what that adds to the sums of each project's days.
    package func changes(
        to known: [PlayerDigest: PlayerDays]
    ) -> (players: [PlayerDigest: PlayerDays], days: [String: [Int: DaySums]]) {
        var changed = [PlayerDigest: PlayerDays](minimumCapacity: count)
        var sums: [String: [Int: DaySums]] = [:]
        // Earlier days first, so that none is out of reach because of a later one.
        for (group, players) in groups.sorted(by: { $0.key.day < $1.key.day }) {
            var own = sums.removeValue(forKey: group.project) ?? [:]
            for player in players {
                let before = changed[player] ?? known[player]
                var days = before ?? PlayerDays(group.day, counting: &own)
                days.add(group.day, counting: &own)
                if days != before { changed[player] = days }
            }
            sums[group.project] = own
        }
        return (changed, sums)
    }
}
