// Stored seasons keep their times, and may disagree with the calendar: one was ended early, or was opened under other time
// zone rules. A new season fits in beside them, without a gap, an overlap, or an id that is taken.
extension WindowDefinition {
    /// The season at an instant that none of the window's stored seasons contains.
    package func season(at instant: Timestamp, beside stored: [Season]) -> Season? {
        let before = stored.filter { $0.start <= instant }.max { $0.start < $1.start }
        let after = stored.filter { $0.start > instant }.min { $0.start < $1.start }
        return season(at: instant, between: before, and: after) { _ in stored }
    }

    /// The same for a caller that can search its seasons.
    ///
    /// - Parameters:
    ///   - before: the last stored season that has begun at `instant`
    ///   - after: the next one
    ///   - stored: returns at least the stored seasons that have the id of a planned one, or are parts of it
    package func season(
        at instant: Timestamp, between before: Season?, and after: Season?, stored: (_ planned: Season) -> [Season]
    ) -> Season? {
        guard var planned = season(at: instant) else { return nil }
        // An event has one season.
        if case .fixed = schedule { return before.map { planned.contains($0.start) } == true ? nil : planned }
        var (id, start, end) = (planned.id, planned.start, planned.limit)
        if let before, before.isPart(of: planned), !isRuleChange(from: before.limit, to: end) {
            let number = Int(before.id.dropFirst(id.count + 1)) ?? 1
            (id, start) = ("\(id).\(number + 1)", before.limit)
        } else if let taken = stored(planned).first(where: {
            $0.id == id || $0.start <= instant && $0.isPart(of: planned)
        }) {
            guard let free = firstFree(from: planned, forwards: taken.start <= instant, beside: stored),
                after.map({ free.start < $0.start }) ?? true, before.map({ $0.limit < free.limit }) ?? true
            else { return nil }
            planned = free
            (id, start, end) = (free.id, min(start, free.start), max(end, free.limit))
        }
        if let before {
            let isPrevious = previous(planned).map(before.isPart) ?? false
            if before.limit > start || isPrevious && isRuleChange(from: before.limit, to: start) {
                start = before.limit
            }
        }
        if let after, !after.isPart(of: planned), after.start < end || after.id == season(at: end)?.id {
            end = after.start
        }
        return Season(id: id, start: start, end: planned.end == nil ? nil : end)
    }

    /// Rules move clocks by quarters of an hour, while a season that is ended early ends at any millisecond.
    private func isRuleChange(from stored: Timestamp, to planned: Timestamp) -> Bool {
        let (quarters, rest) = (planned.milliseconds - stored.milliseconds).quotientAndRemainder(dividingBy: 900_000)
        return timeZone != "UTC" && rest == 0 && quarters <= 12
    }

    private func firstFree(from taken: Season, forwards: Bool, beside stored: (Season) -> [Season]) -> Season? {
        sequence(first: taken) { forwards ? season(at: $0.limit) : previous($0) }
            .first { planned in !stored(planned).contains { $0.isPart(of: planned) } }
    }

    private func previous(_ planned: Season) -> Season? { season(at: planned.start.advanced(by: .milliseconds(-1))) }
}

extension Season {
    fileprivate var limit: Timestamp { end ?? Timestamp(milliseconds: .max) }

    /// `2026-W47` and `2026-W47.2` are parts of `2026-W47`.
    fileprivate func isPart(of planned: Season) -> Bool {
        id.utf8.prefix { $0 != UInt8(ascii: ".") }.elementsEqual(planned.id.utf8)
    }
}
