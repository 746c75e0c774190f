import Leaderboards
import ShardModel

/// The open season of each window during a span of time, as cells of a leaderboard's `seasonSlots`.
struct OpenSeasons: RandomAccessCollection {
    static let countMax = 8

    var times = Timestamp(milliseconds: .min)..<Timestamp.never
    /// The hash of the notes when they last said that none of these seasons is a backfill.
    var checkedNotes: ContentHash?
    private var slots = InlineArray<8, Int32>(repeating: 0)
    private(set) var endIndex = 0

    var startIndex: Int { 0 }

    subscript(window: Int) -> Int { Int(slots[window]) }

    fileprivate mutating func append(_ cell: Int) {
        slots[endIndex] = Int32(cell)
        endIndex += 1
    }
}

extension Leaderboard {
    /// The cells of the seasons at an instant, if every window has an open one, as is usual. They are the same for many
    /// scores in a row.
    @inline(__always)
    func openSeasons(at instant: Timestamp) -> OpenSeasons? {
        if let known = members.openSeasons, known.times.contains(instant) { return known }
        return findOpenSeasons(at: instant)
    }

    private func findOpenSeasons(at instant: Timestamp) -> OpenSeasons? {
        if form.hasSnapshots || form.windowNames.count > OpenSeasons.countMax { return nil }
        var found = OpenSeasons()
        for window in form.windowNames {
            guard let index = index(ofSeasonAt: instant, window: window), !seasonSlots[index].isClosed else {
                return nil
            }
            let season = seasonSlots[index].season
            // Seasons overlap only if the rules of a time zone have changed. The later one counts then.
            let isOverlapped =
                sortedSeasons(of: window)?.hasOverlap != false
                && seasonSlots[(index + 1)...].contains {
                    $0.window == window && $0.season.start < season.end ?? .never
                        && season.start < $0.season.end ?? .never
                }
            if isOverlapped { return nil }
            found.times = found.times.clamped(to: season.start..<(season.end ?? .never))
            found.append(seasonSlots.cell(at: index))
        }
        members.openSeasons = found
        return found
    }
}
