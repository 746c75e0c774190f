/// The days on which a player has played: the first, the last, and a bit for each of the 64 up to the last.
///
/// That is enough to know what one more day changes in the sums of a project, in whatever order days come. So no
/// question has to look at players.
package struct PlayerDays: Hashable, Sendable {
    package private(set) var first: Int
    package private(set) var last: Int
    /// Bit k: played k days before the last.
    package private(set) var bits: UInt64

    /// How many days before the last one a day can still be counted: the 27 days before it must still have their bits.
    package static let reach = UInt64.bitWidth - 28

    package init(first: Int, last: Int, bits: UInt64) {
        self.first = first
        self.last = last
        self.bits = bits
    }

    /// Adds the first day of some players to the sums of days.
    static func count(newPlayers count: Int, on day: Int, in sums: inout [Int: DaySums]) {
        var first = DaySums()
        (first.players, first.new, first.weekChange, first.monthChange) = (count, count, count, count)
        sums[day, default: DaySums()] += first
        sums[day + 7, default: DaySums()].weekChange -= count
        sums[day + 28, default: DaySums()].monthChange -= count
    }

    /// Notes a day, and adds what that changes to the sums of days. A day that is known changes nothing.
    mutating func add(_ day: Int, counting sums: inout [Int: DaySums]) {
        guard last - day <= Self.reach, !has(day) else { return }
        sums[day, default: DaySums()].players += 1
        if let days = uncovered(from: day, length: 7) {
            sums[days.lowerBound, default: DaySums()].weekChange += 1
            sums[days.upperBound, default: DaySums()].weekChange -= 1
        }
        if let days = uncovered(from: day, length: 28) {
            sums[days.lowerBound, default: DaySums()].monthChange += 1
            sums[days.upperBound, default: DaySums()].monthChange -= 1
        }
        if day < first {
            countAsNew(-1, in: &sums)
            first = day
            countAsNew(1, in: &sums)
        } else if DaySums.returnDays.contains(day - first) {
            sums[first, default: DaySums()][backAfter: day - first] += 1
        }
        if day > last { (bits, last) = (bits << (day - last), day) }
        bits |= 1 << (last - day)
    }

    /// The reverse of `add`: adds to `sums` what the day has added. Nil if it was the player's only one.
    package func removing(_ day: Int, counting sums: inout [Int: DaySums]) -> PlayerDays? {
        guard last - day <= Self.reach, has(day) else { return self }
        let kept: UInt64 = bits & ~(1 << (last - day))
        if kept == 0, first == day {
            Self.count(newPlayers: 1, on: day, in: &sums)
            return nil
        }
        // Without bits, the first day is the only one that is known.
        var rest = PlayerDays(first: first, last: first, bits: 1)
        if kept != 0 {
            if first == day { rest.first = last - (UInt64.bitWidth - 1 - kept.leadingZeroBitCount) }
            (rest.last, rest.bits) = (last - kept.trailingZeroBitCount, kept >> kept.trailingZeroBitCount)
        }
        var again = rest
        again.add(day, counting: &sums)
        return rest
    }

    /// Without the days up to one, except the last.
    package func forgetting(through day: Int) -> PlayerDays {
        let kept = bits & ~(UInt64.max << max(last - day, 1))
        return PlayerDays(first: last - (UInt64.bitWidth - 1 - kept.leadingZeroBitCount), last: last, bits: kept)
    }

    private func has(_ day: Int) -> Bool { day <= last && bits >> (last - day) & 1 == 1 }

    /// The days on which only `day` makes them a player of the last `length` days.
    private func uncovered(from day: Int, length: Int) -> Range<Int>? {
        let before = (1..<length).first { has(day - $0) } ?? length
        let after = (1..<length).first { has(day + $0) } ?? length
        return length - before < after ? day + length - before..<day + after : nil
    }

    private func countAsNew(_ count: Int, in sums: inout [Int: DaySums]) {
        sums[first, default: DaySums()].new += count
        for days in DaySums.returnDays where has(first + days) {
            sums[first, default: DaySums()][backAfter: days] += count
        }
    }
}
