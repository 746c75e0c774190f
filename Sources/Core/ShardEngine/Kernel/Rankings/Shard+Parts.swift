internal import Leaderboards
internal import RankTrees
import ShardModel

// Dimensions that describe the run. Each value has a leaderboard of its own, a *part* of the whole (`LeaderboardPart`).

extension Shard {
    /// Enters a run into its parts, after the whole leaderboard has accepted it.
    ///
    /// Precondition: `requireParts` didn't throw.
    func submitToParts(
        _ operation: SubmissionOperation, of whole: Leaderboard, addingTo overall: inout SubmissionOutcome,
        into record: inout RecordBuilder
    ) throws(Refusal) {
        var outcome = SubmissionOutcome(status: .unchanged)
        for part in whole.parts(of: operation.attributes) {
            let leaderboard = try resident(part, of: whole, into: &record)
            record.work += RecordBuilder.Work.score(inPartWithWindows: whole.definition.windows.count)
            try takeDueSnapshots(of: leaderboard, into: &record)
            matchSeasons(of: leaderboard, to: whole, at: operation.at, into: &record)
            var copy = operation
            copy.leaderboard = leaderboard.number
            copy.version = leaderboard.definition.version
            copy.attributes = UnsafeRawBufferPointer(start: nil, count: 0)
            copy.requestKey = UnsafeRawBufferPointer(start: nil, count: 0)
            copy.hasLevelEvents = true
            // First, so that the outcome and its events know that the player is hidden.
            if let member = whole.members.table.find(operation.user), whole.members.isHiddenHere(member) {
                copyMarks(whole.members.localMarks(of: member), of: operation.user, to: leaderboard, into: &record)
            }
            try enter(copy, into: leaderboard, outcome: &outcome, &record)
            if outcome.changesLead { announceLeaders(after: outcome, of: copy.user, in: leaderboard, &record) }
            // A part lacks the closed seasons in which it had no run.
            if outcome.windows.count < overall.windows.count {
                let own = outcome.windows
                outcome.windows = overall.windows.compactMap { season in
                    own.first { $0.window == season.window } ?? (season.isLate ? season : nil)
                }
            }
            overall.levels.append(LevelOutcome(dimension: part.dimension, value: part.value, outcome: outcome))
        }
    }

    /// Refuses a run that would make too many parts, or that a part can't take.
    func requireParts(for operation: SubmissionOperation, of whole: Leaderboard) throws(Refusal) {
        for part in whole.parts(of: operation.attributes) {
            if let number = number(of: part, in: whole) {
                do { try residentLeaderboard(number).check(operation) } catch { throw .score(error) }
                continue
            }
            // Its part would pass for a scratch key, and be placed apart from the whole.
            if part.value.utf8.reversed().starts(with: LeaderboardKey.valueStoreID.utf8.reversed()) {
                throw .invalid(
                    "dimensions.\(part.dimension)", "invalid_value", "The value ends with reserved characters.")
            }
            // A Redis client has created a plain set with the part's key.
            if numbers[part.key] != nil { throw .leaderboardExists }
            try requireRoom(toCreate: part, of: whole)
        }
    }

    /// - Parameter others: the other parts that the command creates
    func requireRoom(toCreate part: LeaderboardPart, of whole: Leaderboard, besides others: [LeaderboardPart] = [])
        throws(Refusal)
    {
        let count = whole.levelCount(besides: part)
        if count + others.count(where: { $0.dimension == part.dimension }) >= settings.partCountMax {
            if dimensionValues.mayFreeParts(of: whole) { throw .objection(.busy) }
            throw .limitReached(what: "values of dimension \(part.dimension)", limit: settings.partCountMax)
        }
        try requireRoomForLeaderboard(in: whole.key.project, besides: others.count)
    }

    /// Seals the seasons at `instant` that are due, before a run is entered.
    ///
    /// Otherwise the whole might still count the run, and a part not: if the whole was on disk when the season ended,
    /// the part may have been sealed first.
    func closeDueSeasons(of whole: Leaderboard, at instant: Timestamp, into record: inout RecordBuilder) throws(Refusal)
    {
        guard let next = whole.nextClosing, next <= whole.time(at: record.time) else { return }
        for window in whole.definition.windows {
            guard let index = whole.index(ofSeasonAt: instant, window: window.name) else { continue }
            let slot = whole.seasons[index]
            guard !slot.isClosed, slot.closesAt <= whole.time(at: record.time) else { continue }
            try record.requireRoomForClosing()
            if mayClose(slot, of: whole, into: &record) { close(slot, of: whole, into: &record) }
        }
    }

    /// The leaderboard of a part. Creates it if necessary, and updates its windows to those of the whole.
    private func resident(
        _ part: LeaderboardPart, of whole: Leaderboard, into record: inout RecordBuilder
    ) throws(Refusal) -> Leaderboard {
        guard let number = numbers[part.key] else {
            record.work += RecordBuilder.Work.newPart
            return define(part.key, whole.definition.definitionOfPart(version: 1), seed: whole.seed, into: &record)
        }
        let leaderboard = residentLeaderboard(number)
        let current = leaderboard.definition
        let wanted = whole.definition.definitionOfPart(version: current.version)
        if current == wanted { return leaderboard }
        // An operation can't change a window. If one was replaced by another with the same name, the old one is removed
        // first.
        if (try? checkUnchanged(current, wanted)) == nil {
            var withoutWindows = wanted
            withoutWindows.windows = []
            redefine(leaderboard, withoutWindows, into: &record)
        }
        redefine(leaderboard, wanted, into: &record)
        return leaderboard
    }

    /// Opens or closes the part's seasons at `instant`, so that they match those of the whole.
    private func matchSeasons(
        of part: Leaderboard, to whole: Leaderboard, at instant: Timestamp, into record: inout RecordBuilder
    ) {
        if !part.isOrderedByTime { orderByTime(part, into: &record) }
        for window in whole.definition.windows {
            // A run counts for the next snapshot, whatever its date.
            let instant = window.snapshotsKept == nil ? instant : whole.time(at: record.time)
            guard let index = whole.index(ofSeasonAt: instant, window: window.name) else { continue }
            let slot = whole.seasons[index]
            let own = part.index(ofSeasonAt: instant, window: window.name).map { part.seasons[$0] }
            if slot.isClosed {
                // The part was on disk when the whole was sealed.
                if let own, !own.isClosed { close(own, of: part, into: &record) }
            } else if own == nil {
                let operation = OpenSeasonOperation(
                    leaderboard: part.number, window: window.name, season: slot.season.id, start: slot.season.start,
                    end: slot.season.end ?? .never, closesAt: slot.closesAt)
                record.work += RecordBuilder.Work.newSeason
                apply(log(operation, into: &record))
                dimensionValues.startCounting(in: part, into: &record)
            }
        }
    }

    // MARK: All parts of a leaderboard

    /// Deletes the parts of a leaderboard that is about to be deleted.
    func deleteParts(of number: UInt32, into record: inout RecordBuilder) {
        guard case .resident(let whole)? = leaderboards[number] else { return }
        for part in partNumbers(of: whole) {
            discard(part, into: &record)
        }
    }

    /// The leaderboards of all parts and of the draft, by number. Precondition: the whole is in memory.
    func partNumbers(of whole: Leaderboard) -> [UInt32] {
        guard whole.kind.mayOwnParts else { return [] }
        guard whole.form.hasParts else { return partNumber(whole.key.draft).map { [$0] } ?? [] }
        let valueCount = (0..<whole.members.dimensionCount).reduce(0) { $0 + whole.members.valueCount(dimension: $1) }
        if let known = whole.members.parts, known.keysVersion == bookkeeping.keysVersion, known.valueCount == valueCount
        {
            return known.numbers
        }
        var known = KnownParts(
            keysVersion: bookkeeping.keysVersion, removalCount: bookkeeping.keysVersion &- bookkeeping.addedKeyCount,
            valueCount: valueCount)
        let earlier = whole.members.parts.flatMap { $0.removalCount == known.removalCount ? $0.leading : nil }
        let definition = whole.definition
        for (index, dimension) in definition.dimensions.enumerated() where definition.runDimensions.contains(dimension)
        {
            let leading = earlier?[dimension] ?? []
            let rest = whole.members.valueNames(dimension: index).dropFirst(leading.count).map {
                partNumber(
                    LeaderboardPart(whole: whole.key, dimension: dimension, value: String(decoding: $0, as: UTF8.self))
                        .key)
            }
            known.numbers += leading + rest.compactMap(\.self)
            known.leading[dimension] = leading + rest.prefix { $0 != nil }.compactMap(\.self)
        }
        if let draft = partNumber(whole.key.draft) { known.numbers.append(draft) }
        whole.members.parts = known
        return known.numbers
    }

    /// The parts of a leaderboard that are only on disk.
    func missingParts(of whole: Leaderboard) -> [MissingPiece] {
        guard hasStored else { return [] }
        return partNumbers(of: whole).compactMap(missing(numbered:))
    }

    /// The parts that a run belongs to and that are only on disk.
    func missingParts(of whole: Leaderboard, for attributes: UnsafeRawBufferPointer) -> [MissingPiece] {
        whole.parts(of: attributes).compactMap { number(of: $0, in: whole).flatMap(missing(numbered:)) }
    }

    /// The part that a query is about. Nil for the whole, and for a value that no run has had.
    func partNumber(of selector: BoardSelector, in whole: Leaderboard) -> UInt32? {
        guard let dimension = selector.dimension, whole.definition.runDimensions.contains(dimension) else { return nil }
        let part = LeaderboardPart(whole: whole.key, dimension: dimension, value: selector.value ?? "")
        return number(of: part, in: whole)
    }

    /// The number of a part. Nil if no run has had its value, even if a plain set has its key.
    func number(of part: LeaderboardPart, in whole: Leaderboard) -> UInt32? {
        guard let dimension = whole.definition.dimensions.firstIndex(of: part.dimension),
            whole.members.number(of: Array(part.value.utf8), dimension: dimension) != nil
        else { return nil }
        return partNumber(part.key)
    }

    /// The number of a part or a legacy draft. Nil if a Redis client has taken its key.
    func partNumber(_ key: LeaderboardKey) -> UInt32? {
        numbers[key].flatMap { leaderboards[$0]?.kind.policy.isListed == false ? $0 : nil }
    }
}

/// A result of `Shard.partNumbers`. Every score that hides its player needs it.
struct KnownParts {
    var numbers: [UInt32] = []
    /// For each dimension, the parts of its values up to the first that has none. New keys don't change them.
    var leading: [String: [UInt32]] = [:]
    let keysVersion: UInt64
    /// How many changes of the shard's keys may have removed one.
    let removalCount: UInt64
    let valueCount: Int
}

extension Leaderboard {
    /// The parts that a run belongs to, by its attributes.
    func parts(of attributes: UnsafeRawBufferPointer) -> [LeaderboardPart] {
        if definition.runDimensions.isEmpty || attributes.isEmpty { return [] }
        var parts: [LeaderboardPart] = []
        _ = forEachAttribute(in: attributes) { name, value in
            let dimension = String(decoding: name, as: UTF8.self)
            guard definition.runDimensions.contains(dimension), !value.isEmpty else { return }
            parts.append(
                LeaderboardPart(whole: key, dimension: dimension, value: String(decoding: value, as: UTF8.self)))
        }
        return parts
    }

    var allParts: [LeaderboardPart] {
        definition.dimensions.enumerated().flatMap { index, dimension in
            guard definition.runDimensions.contains(dimension) else { return [LeaderboardPart]() }
            return members.valueNames(dimension: index).filter { !$0.isEmpty }.map {
                LeaderboardPart(whole: key, dimension: dimension, value: String(decoding: $0, as: UTF8.self))
            }
        }
    }

    /// Remembers which values runs have had, even those that changed nothing: all parts are found by them.
    func noteRunValues(_ attributes: UnsafeRawBufferPointer) {
        for part in parts(of: attributes) {
            let dimension = definition.dimensions.firstIndex(of: part.dimension)!
            _ = members.intern(Array(part.value.utf8), dimension: dimension)
        }
    }
}
