import Leaderboards
import ShardEngine
import ShardModel

/// A simple model of the shard: follows the definitions with arrays, dictionaries and sorting.
struct Twin {
    struct Leaderboard {
        var definition: LeaderboardDefinition
        let createdAt: Timestamp
        var updatedAt: Timestamp
        var allTime: TwinBoard
        var seasons: [OpenedSeason] = []
        var attributes: [[UInt8]: [String]] = [:]
        var isByTime = false
        /// Distinguishes leaderboards with the same name.
        let number: Int

        /// When seasons were ended early, by window.
        var ends: [String: [Timestamp]] = [:]

        /// Hidden on this leaderboard.
        var hiddenHere: Set<[UInt8]> = []

        /// Hides them and those whom the project has banned, in every ranking.
        mutating func hide(_ banned: Set<[UInt8]>) {
            allTime.hidden = hiddenHere.union(banned)
            for index in seasons.indices { seasons[index].board.hidden = allTime.hidden }
        }

        /// Forgets a member without rows. Hidden ones are remembered without their attributes.
        mutating func forget(_ user: [UInt8]) {
            attributes[user] = hiddenHere.contains(user) ? definition.dimensions.map { _ in "" } : nil
        }
    }

    struct OpenedSeason {
        let window: String
        var season: Season
        var closesAt: Timestamp
        var isClosed = false
        var board: TwinBoard
    }

    struct Answer {
        let submission: String
        var outcome: SubmissionOutcome
        let time: Timestamp
        let leaderboard: Int
    }

    let settings: ShardSettings
    var leaderboards: [LeaderboardKey: Leaderboard] = [:]
    var answers: [String: Answer] = [:]
    /// By upload and block of 64 lines, which expire together.
    var refusedLines: [String: (lines: Set<UInt64>, time: Timestamp)] = [:]
    var uploads: [String: (line: UInt64, time: Timestamp)] = [:]
    private var changes = 0
    private var created = 0
    /// Hidden on all leaderboards.
    private var banned: Set<[UInt8]> = []

    init(settings: ShardSettings) { self.settings = settings }

    // MARK: Definitions

    mutating func create(_ key: LeaderboardKey, _ definition: LeaderboardDefinition, at time: Timestamp) -> Refusal? {
        if leaderboards[key] != nil { return .leaderboardExists }
        created += 1
        leaderboards[key] = Leaderboard(
            definition: definition, createdAt: time, updatedAt: time, allTime: TwinBoard(definition: definition),
            number: created)
        leaderboards[key]!.hide(banned)
        return nil
    }

    /// For definitions that differ only in bounds and windows.
    mutating func update(
        _ key: LeaderboardKey, _ definition: LeaderboardDefinition, replacing version: UInt32, at time: Timestamp
    ) -> Refusal? {
        guard var leaderboard = leaderboards[key] else { return .unknownLeaderboard }
        if leaderboard.definition.version != version {
            return .versionConflict(current: leaderboard.definition.version)
        }
        // An event that was ended early and removed can't return as if it were still running.
        for window in definition.windows where !leaderboard.definition.windows.map(\.name).contains(window.name) {
            guard case .fixed(let start, _) = window.schedule, let end = window.season(at: start)?.end,
                let early = leaderboard.ends[window.name]?.last, end > max(early, time)
            else { continue }
            let message = "The removed event of this name takes no scores after \(early). Use that end or a new name."
            return .invalidDefinition([
                DefinitionProblem(field: "windows.\(window.name)", code: "immutable_field", message: message)
            ])
        }
        leaderboard.definition = definition
        leaderboard.definition.version = version + 1
        leaderboard.updatedAt = time
        leaderboards[key] = leaderboard
        for (name, answer) in answers where answer.leaderboard == leaderboard.number {
            answers[name]!.outcome.windows = answer.outcome.windows.filter { outcome in
                definition.windows.contains { $0.name == outcome.window }
            }
        }
        return nil
    }

    mutating func delete(_ key: LeaderboardKey) -> Refusal? {
        leaderboards.removeValue(forKey: key) == nil ? .unknownLeaderboard : nil
    }

    mutating func remove(_ user: [UInt8], from key: LeaderboardKey) -> Refusal? {
        guard var leaderboard = leaderboards[key] else { return .unknownLeaderboard }
        return withdraw(user, &leaderboard, key)
    }

    /// Removes a member from every ranking.
    private mutating func withdraw(
        _ user: [UInt8], _ leaderboard: inout Leaderboard, _ key: LeaderboardKey
    ) -> Refusal? {
        let isOpen = { (season: OpenedSeason) in !season.isClosed && season.board.rows[user] != nil }
        let isSealed = leaderboard.seasons.contains(where: \.isClosed) && leaderboard.attributes[user] != nil
        guard leaderboard.allTime.rows[user] != nil || leaderboard.seasons.contains(where: isOpen) || isSealed else {
            return .unknownUser
        }
        leaderboard.allTime.rows[user] = nil
        for index in leaderboard.seasons.indices { leaderboard.seasons[index].board.rows[user] = nil }
        leaderboard.forget(user)
        leaderboards[key] = leaderboard
        return nil
    }

    mutating func setHidden(_ isHidden: Bool, _ user: [UInt8], on key: LeaderboardKey) -> Refusal? {
        guard var leaderboard = leaderboards[key] else { return .unknownLeaderboard }
        if leaderboard.attributes[user] == nil {
            guard isHidden else { return .unknownUser }
            leaderboard.attributes[user] = leaderboard.definition.dimensions.map { _ in "" }
        }
        if isHidden { leaderboard.hiddenHere.insert(user) } else { leaderboard.hiddenHere.remove(user) }
        leaderboard.hide(banned)
        leaderboards[key] = leaderboard
        return nil
    }

    mutating func setBanned(_ isBanned: Bool, _ user: [UInt8]) {
        if isBanned { banned.insert(user) } else { banned.remove(user) }
        for key in leaderboards.keys { leaderboards[key]!.hide(banned) }
    }

    /// Nothing is left of a person, not even that they were hidden.
    mutating func erase(_ user: [UInt8]) {
        for key in leaderboards.keys {
            leaderboards[key]!.hiddenHere.remove(user)
            _ = remove(user, from: key)
            leaderboards[key]!.attributes[user] = nil
        }
        setBanned(false, user)
    }

    mutating func endSeason(of name: String, _ key: LeaderboardKey, at time: Timestamp) -> Refusal? {
        guard let leaderboard = leaderboards[key] else { return .unknownLeaderboard }
        guard let window = leaderboard.definition.windows.first(where: { $0.name == name }) else {
            return .unknownWindow
        }
        let running = leaderboard.seasons.firstIndex { $0.window == name && !$0.isClosed && $0.season.contains(time) }
        guard let running else { return .unknownSeason }
        let season = leaderboard.seasons[running].season
        let end = time.advanced(by: .milliseconds(1))
        if season.end == end { return .unknownSeason }
        leaderboards[key]!.seasons[running].season = Season(id: season.id, start: season.start, end: end)
        leaderboards[key]!.seasons[running].closesAt = end.advanced(by: window.grace)
        leaderboards[key]!.ends[name, default: []].append(end)
        return nil
    }

    mutating func closeDueSeasons(at time: Timestamp) {
        for key in leaderboards.keys.sorted() {
            for index in leaderboards[key]!.seasons.indices where leaderboards[key]!.seasons[index].closesAt <= time {
                leaderboards[key]!.seasons[index].isClosed = true
            }
        }
    }

    // MARK: Submissions

    mutating func submit(
        _ entrants: [Entrant], project: String, upload: String?, at time: Timestamp
    ) -> [SubmissionOutcome] {
        let covered = upload.flatMap { uploads[$0] }.flatMap { isPast($0.time, time) ? nil : $0.line } ?? 0
        var line = covered
        let earlier: [String: Set<UInt64>] =
            upload == nil ? [:] : refusedLines.filter { !isPast($0.value.time, time) }.mapValues(\.lines)
        var refused = earlier
        let outcomes = entrants.map { entrant -> SubmissionOutcome in
            let block = "\(upload ?? "") \(entrant.line / 64)"
            if upload != nil {
                if refused[block]?.remove(entrant.line) == nil, entrant.line <= covered {
                    return SubmissionOutcome(status: .refused(.alreadyUploaded))
                }
                line = max(line, entrant.line)
            }
            do throws(Refusal) {
                return try submit(entrant, LeaderboardKey(project: project, id: entrant.leaderboard), at: time)
            } catch {
                if upload != nil { refused[block, default: []].insert(entrant.line) }
                return SubmissionOutcome(status: .refused(error))
            }
        }
        for (block, lines) in refused where lines != earlier[block] { refusedLines[block] = (lines, time) }
        if let upload, line > covered || refused != earlier { uploads[upload] = (line, time) }
        return outcomes
    }

    private func isPast(_ then: Timestamp, _ now: Timestamp) -> Bool {
        then.advanced(by: settings.requestHorizon) <= now
    }

    private mutating func submit(
        _ entrant: Entrant, _ key: LeaderboardKey, at time: Timestamp
    ) throws(Refusal) -> SubmissionOutcome {
        guard let leaderboard = leaderboards[key] else { throw .unknownLeaderboard }
        let at = entrant.at ?? time
        if at > time.advanced(by: settings.futureTolerance) { throw .timeInFuture }
        let submitted = try check(entrant.score, leaderboard.definition)
        for (name, _) in entrant.attributes where !leaderboard.definition.dimensions.contains(name) {
            throw .unknownDimension
        }
        // Reflection is slow, and only submissions with a key need it.
        var payload: String {
            "\(entrant.user) \(entrant.score) \(entrant.metadata) \(entrant.attributes) \(String(describing: entrant.at))"
        }
        if !entrant.requestKey.isEmpty, let answer = answers[entrant.requestKey], !isPast(answer.time, time) {
            if answer.submission != "\(key) \(payload)" { throw .requestKeyReused }
            if answer.leaderboard == leaderboard.number {
                var outcome = answer.outcome
                outcome.isReplay = true
                return outcome
            }
        }
        let outcome = try enter(entrant, submitted, at, key, at: time)
        if !entrant.requestKey.isEmpty {
            answers[entrant.requestKey] = Answer(
                submission: "\(key) \(payload)", outcome: outcome, time: time, leaderboard: leaderboard.number)
        }
        return outcome
    }

    private mutating func enter(
        _ entrant: Entrant, _ submitted: [Column.Value], _ at: Timestamp, _ key: LeaderboardKey, at time: Timestamp
    ) throws(Refusal) -> SubmissionOutcome {
        if !leaderboards[key]!.isByTime { orderByTime(&leaderboards[key]!) }
        var leaderboard = leaderboards[key]!
        let definition = leaderboard.definition
        var places: [Int] = []
        var late: [(place: Int, season: OpenedSeason)] = []
        for window in definition.windows {
            if let index = leaderboard.seasons.lastIndex(where: { $0.window == window.name && $0.season.contains(at) })
            {
                let season = leaderboard.seasons[index]
                if season.isClosed {
                    guard leaderboard.isByTime else {
                        throw .seasonClosed(window: window.name, season: season.season.id)
                    }
                    late.append((places.count + late.count, season))
                    continue
                }
                places.append(index)
            } else if let season = leaderboard.season(of: window, at: at) {
                var closesAt = window.closing(of: season) ?? Timestamp(milliseconds: .max)
                if closesAt <= time { closesAt = time.advanced(by: settings.backfillGrace) }
                places.append(leaderboard.seasons.count)
                var board = TwinBoard(definition: definition, isByTime: leaderboard.isByTime)
                board.hidden = leaderboard.allTime.hidden
                leaderboard.seasons.append(
                    OpenedSeason(window: window.name, season: season, closesAt: closesAt, board: board))
            }
        }
        let user = Array(entrant.user.utf8)
        // Nothing may change if any of the boards refuses the score.
        var isAccepted = try row(submitted, at, leaderboard.allTime.rows[user], leaderboard).isNew
        for place in places {
            let old = leaderboard.seasons[place].board.rows[user]
            if try row(submitted, at, old, leaderboard).isNew { isAccepted = true }
        }
        if isAccepted || !leaderboard.isByTime { applyAttributes(entrant.attributes, user, &leaderboard) }

        var outcome = SubmissionOutcome(status: .unchanged)
        outcome.isHidden = leaderboard.allTime.hidden.contains(user)
        let allTime = try change(&leaderboard.allTime, user, submitted, entrant, at, leaderboard)
        outcome.status = allTime.accepted ? .accepted : .unchanged
        outcome.score = allTime.score
        outcome.previousScore = allTime.previousScore
        outcome.rank = allTime.rank
        outcome.previousRank = allTime.previousRank
        for place in places {
            let slot = leaderboard.seasons[place]
            let change = try change(
                &leaderboard.seasons[place].board, user, submitted, entrant, at, leaderboard)
            outcome.windows.append(
                WindowOutcome(
                    window: slot.window, season: slot.season.id, accepted: change.accepted, score: change.score,
                    rank: change.rank, previousRank: change.previousRank))
        }
        for (place, slot) in late {
            outcome.windows.insert(
                WindowOutcome(
                    window: slot.window, season: slot.season.id, accepted: false, score: Score(submitted), rank: nil,
                    previousRank: nil), at: place)
        }
        leaderboards[key] = leaderboard
        return outcome
    }

    private func orderByTime(_ leaderboard: inout Leaderboard) {
        leaderboard.isByTime = true
        leaderboard.allTime.isByTime = true
        for index in leaderboard.seasons.indices where !leaderboard.seasons[index].isClosed {
            leaderboard.seasons[index].board.isByTime = true
        }
    }

    private func applyAttributes(
        _ attributes: [(name: String, value: String)], _ user: [UInt8], _ leaderboard: inout Leaderboard
    ) {
        let dimensions = leaderboard.definition.dimensions
        var values = leaderboard.attributes[user] ?? dimensions.map { _ in "" }
        for (name, value) in attributes { values[dimensions.firstIndex(of: name)!] = value }
        leaderboard.attributes[user] = values
        leaderboard.allTime.rows[user]?.attributes = values
        for index in leaderboard.seasons.indices where !leaderboard.seasons[index].isClosed {
            leaderboard.seasons[index].board.rows[user]?.attributes = values
        }
    }

    private struct Change {
        var accepted: Bool
        var score: Score
        var previousScore: Score?
        var rank: Rank?
        var previousRank: Rank?
    }

    /// Combines a result with a row. Returns the row's values and time, whether they changed, and whether the row takes
    /// over the result's other data.
    private func row(
        _ submitted: [Column.Value], _ at: Timestamp, _ old: TwinBoard.Row?, _ leaderboard: Leaderboard
    ) throws(Refusal) -> (values: [Column.Value], at: Timestamp, isNew: Bool, isWhole: Bool) {
        guard let old else { return (submitted, at, true, true) }
        let isLatest = !leaderboard.isByTime || at >= old.at
        let values = try combine(submitted, old.values, leaderboard.definition, isLatest: isLatest)
        let isOther = values != old.values
        if !leaderboard.isByTime { return (values, at, isOther, true) }
        let operators = Set(leaderboard.definition.columns.map(\.operator))
        if operators == [.best] || values.count == 1 && !operators.isDisjoint(with: [.min, .max]) {
            return (values, at, isOther || submitted == old.values && at < old.at, true)
        }
        if operators.isSubset(of: [.sum, .count]) { return (values, max(old.at, at), isOther, isLatest) }
        return (values, max(old.at, at), isOther || isLatest, isLatest)
    }

    private mutating func change(
        _ board: inout TwinBoard, _ user: [UInt8], _ submitted: [Column.Value], _ entrant: Entrant, _ at: Timestamp,
        _ leaderboard: Leaderboard
    ) throws(Refusal) -> Change {
        let old = board.rows[user]
        let previousRank = board.rank(of: user)
        let new = try row(submitted, at, old, leaderboard)
        if new.isNew {
            changes += 1
            var metadata = entrant.metadata.isEmpty ? nil : Array(entrant.metadata.utf8)
            if !new.isWhole { metadata = old!.metadata }
            board.rows[user] = TwinBoard.Row(
                user: user, values: new.values, at: new.at, metadata: metadata, reached: changes,
                attributes: leaderboard.attributes[user] ?? [])
        }
        return Change(
            accepted: new.isNew, score: Score(new.values), previousScore: old.map { Score($0.values) },
            rank: new.isNew ? board.rank(of: user) : previousRank, previousRank: previousRank)
    }
}

// MARK: Values

extension Twin {
    private func check(_ values: [Column.Value], _ definition: LeaderboardDefinition) throws(Refusal) -> [Column.Value]
    {
        if values.count != definition.columns.count { throw .score(.columnCount(expected: definition.columns.count)) }
        var checked: [Column.Value] = []
        for (index, (value, column)) in zip(values, definition.columns).enumerated() {
            switch (column.type, value) {
            case (_, _) where column.operator == .count:
                checked.append(column.type == .integer ? .integer(1) : .decimal(1))
            case (.integer, .integer), (.decimal, .decimal): checked.append(value)
            case (.decimal, .integer(let integer)): checked.append(.decimal(Double(integer)))
            case (.integer, .decimal): throw .score(.type(column: index))
            }
            guard column.operator != .count else { continue }
            if let minimum = column.minimum, isLess(checked[index], minimum) { throw .score(.bounds(column: index)) }
            if let maximum = column.maximum, isLess(maximum, checked[index]) { throw .score(.bounds(column: index)) }
        }
        return checked
    }

    private func isLess(_ left: Column.Value, _ right: Column.Value) -> Bool {
        switch (left, right) {
        case (.integer(let left), .integer(let right)): left < right
        case (.decimal(let left), .decimal(let right)): left < right
        default: preconditionFailure("columns have one type")
        }
    }

    private func combine(
        _ new: [Column.Value], _ old: [Column.Value], _ definition: LeaderboardDefinition, isLatest: Bool
    ) throws(Refusal) -> [Column.Value] {
        let best = definition.columns.indices.filter { definition.columns[$0].operator == .best }
        let order = TwinBoard.compare(
            best.map { new[$0] }, best.map { old[$0] }, best.map { definition.columns[$0] })
        var result = old
        for (index, column) in definition.columns.enumerated() {
            switch column.operator {
            case .best: if order < 0 { result[index] = new[index] }
            case .latest: if isLatest { result[index] = new[index] }
            case .sum, .count:
                guard let sum = add(old[index], new[index]) else { throw .score(.overflow(column: index)) }
                result[index] = sum
            case .min: if isLess(new[index], old[index]) { result[index] = new[index] }
            case .max: if isLess(old[index], new[index]) { result[index] = new[index] }
            }
        }
        return result
    }

    private func add(_ left: Column.Value, _ right: Column.Value) -> Column.Value? {
        switch (left, right) {
        case (.integer(let left), .integer(let right)):
            let (sum, overflow) = left.addingReportingOverflow(right)
            return overflow ? nil : .integer(sum)
        case (.decimal(let left), .decimal(let right)): return (left + right).isFinite ? .decimal(left + right) : nil
        default: preconditionFailure("columns have one type")
        }
    }
}
