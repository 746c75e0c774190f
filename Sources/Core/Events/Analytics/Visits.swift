import Leaderboards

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
}

/// Visits in the order of their players, which is that of the table that they are merged with.
package struct SortedVisits {
    private typealias Visit = (player: PlayerDigest, group: Int)

    package struct Change {
        package let player: PlayerDigest
        package let days: PlayerDays
        /// An index into `groups` that has the player's project.
        package let group: Int
        package let isNew: Bool
    }

    /// Earlier days first, so that none is out of reach because of a later one.
    package let groups: [Visits.Group]
    /// Each player once, in order.
    package private(set) var players: [PlayerDigest] = []
    private var visits: [Visit] = []

    package init(_ unsorted: Visits) {
        groups = unsorted.groups.keys.sorted { $0.day < $1.day }
        visits.reserveCapacity(unsorted.count)
        players.reserveCapacity(unsorted.count)
        for (index, group) in groups.enumerated() {
            for player in unsorted.groups[group] ?? [] { visits.append((player, index)) }
        }
        // The sort is stable, so a player's days stay in order.
        visits = Self.bucketSorted(visits)
        for (player, _) in visits where player != players.last { players.append(player) }
    }

    /// Digests are spread evenly, so dividing their range into about a bin for each leaves few comparisons.
    private static func bucketSorted(_ visits: [Visit]) -> [Visit] {
        if visits.isEmpty { return [] }
        var (least, greatest) = (UInt64.max, UInt64.min)
        for (player, _) in visits { (least, greatest) = (min(least, player.high), max(greatest, player.high)) }
        let shift = max(0, visits.count.leadingZeroBitCount - (greatest - least).leadingZeroBitCount)
        // Each bin's size, then its next free place, and finally its end.
        var places = [Int](repeating: 0, count: Int((greatest - least) >> shift) + 1)
        for (player, _) in visits { places[Int((player.high - least) >> shift)] += 1 }
        var total = 0
        for bin in places.indices { (places[bin], total) = (total, total + places[bin]) }
        var sorted = visits
        sorted.withUnsafeMutableBufferPointer { sorted in
            for visit in visits {
                let bin = Int((visit.player.high - least) >> shift)
                sorted[places[bin]] = visit
                places[bin] += 1
            }
            var start = 0
            for end in places where end > start {
                var bin = UnsafeMutableBufferPointer(rebasing: sorted[start..<end])
                bin.sort { $0.player < $1.player }
                start = end
            }
        }
        return sorted
    }

    /// The players whose days change, in order, and what that adds to the sums of each project's days.
    ///
    /// - Parameter known: an element for each of `players`
    package func changes(to known: [PlayerDays?]) -> (players: [Change], days: [String: [Int: DaySums]]) {
        var sums = [[Int: DaySums]](repeating: [:], count: groups.count)
        var newCounts = [Int](repeating: 0, count: groups.count)
        var (changes, next) = ([Change](), 0)
        changes.reserveCapacity(players.count)
        for (player, before) in zip(players, known) {
            let group = visits[next].group
            var days = before ?? PlayerDays(first: groups[group].day, last: groups[group].day, bits: 1)
            if before == nil { newCounts[group] += 1 }
            while next < visits.count, visits[next].player == player {
                days.add(groups[visits[next].group].day, counting: &sums[group])
                next += 1
            }
            if days != before { changes.append(Change(player: player, days: days, group: group, isNew: before == nil)) }
        }
        var totals: [String: [Int: DaySums]] = [:]
        for (index, group) in groups.enumerated() {
            if newCounts[index] > 0 { PlayerDays.count(newPlayers: newCounts[index], on: group.day, in: &sums[index]) }
            for (day, own) in sums[index] { totals[group.project, default: [:]][day, default: DaySums()] += own }
        }
        return (changes, totals)
    }
}
