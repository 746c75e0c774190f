import Formats
import Leaderboards
import PageParts
import UseCases

/// The rules that can still change once a leaderboard has scores.
struct BoardRules: Equatable, Sendable {
    private let formatter: ValueFormatter
    /// Of a score, as it is sent.
    var lowest: Column.Value?
    var highest: Column.Value?
    var idleDays: Int?
    var seasonsKept: Int?
    var claimHold: ClaimHold?
    /// One for each reward, then one for promotion if there are leagues.
    var minimums: [Minimum]
    /// Nil unless a tournament has a duration.
    var closesAfterDuration: Bool?

    /// The worst score that earns a reward or a promotion.
    struct Minimum: Equatable, Sendable {
        let field: String
        let subject: String
        var score: Column.Value?
    }

    static let closings: [(name: String, isEarly: Bool, words: String)] = [
        ("window", false, "at the end of its window"), ("duration", true, "when play ends"),
    ]

    static let claimHolds: [(name: String, hold: ClaimHold?, words: String)] = [
        ("none", nil, "as soon as a season closes"), ("reviews", .reviews, "once open reviews are decided"),
        ("confirmation", .confirmation, "once a moderator confirms"),
    ]

    init(of definition: LeaderboardDefinition) {
        formatter = definition.formatter()
        lowest = definition.columns.first?.minimum
        highest = definition.columns.first?.maximum
        idleDays = definition.expiry.idleDays
        seasonsKept = definition.expiry.seasonsKept
        claimHold = definition.contest.claimHold
        minimums = definition.contest.rewards.enumerated().map { index, reward in
            Minimum(
                field: "reward-\(index)-\(reward.name)", subject: "the reward \(reward.name) (\(reward.window))",
                score: reward.minimumScore)
        }
        guard let tournament = definition.contest.tournament else { return }
        if let leagues = tournament.leagues {
            minimums.append(Minimum(field: "promotion", subject: "promotion", score: leagues.minimumScore))
        }
        if tournament.durationSeconds != nil { closesAfterDuration = tournament.closesAfterDuration }
    }

    /// - Parameter form: an empty field lifts a rule
    init(_ form: Form, for definition: LeaderboardDefinition) throws(AdminProblem) {
        self.init(of: definition)
        lowest = try form.value("lowest", on: definition)
        highest = try form.value("highest", on: definition)
        idleDays = try form.count("idle", upTo: Expiry.idleDaysMax)
        seasonsKept = try form.count("seasons", upTo: Expiry.seasonsKeptMax)
        for (index, minimum) in minimums.enumerated() where form.has(minimum.field) {
            minimums[index].score = try form.value(minimum.field, on: definition)
        }
        if closesAfterDuration != nil, let name = form["closing"] {
            guard let choice = Self.closings.first(where: { $0.name == name }) else {
                throw AdminProblem(.invalidFields, "Choose when a season closes.")
            }
            closesAfterDuration = choice.isEarly
        }
        guard let name = form["hold"] else { return }
        guard let choice = Self.claimHolds.first(where: { $0.name == name }) else {
            throw AdminProblem(.invalidFields, "Choose when rewards can be claimed.")
        }
        claimHold = choice.hold
    }

    func applied(to definition: LeaderboardDefinition) -> LeaderboardDefinition {
        var changed = definition
        if !changed.columns.isEmpty { (changed.columns[0].minimum, changed.columns[0].maximum) = (lowest, highest) }
        (changed.expiry.idleDays, changed.expiry.seasonsKept) = (idleDays, seasonsKept)
        changed.contest.claimHold = claimHold
        for (index, minimum) in zip(definition.contest.rewards.indices, minimums) {
            changed.contest.rewards[index].minimumScore = minimum.score
        }
        changed.contest.tournament?.leagues?.minimumScore = minimums.last?.score
        changed.contest.tournament?.closesAfterDuration = closesAfterDuration ?? false
        return changed
    }

    /// As a form sends them.
    var fields: [(name: String, value: String)] {
        var fields: [(name: String, value: String)] = [
            ("lowest", lowest.map(fieldText) ?? ""), ("highest", highest.map(fieldText) ?? ""),
            ("idle", idleDays.map(String.init) ?? ""), ("seasons", seasonsKept.map(String.init) ?? ""),
            ("hold", Self.claimHolds.first { $0.hold == claimHold }?.name ?? ""),
        ]
        for minimum in minimums { fields.append((minimum.field, minimum.score.map(fieldText) ?? "")) }
        for choice in Self.closings where choice.isEarly == closesAfterDuration {
            fields.append(("closing", choice.name))
        }
        return fields
    }

    private func fieldText(_ value: Column.Value) -> String { formatter.exactDuration(value) ?? Words.plain(value) }

    /// A sentence for each difference.
    func changes(to new: BoardRules) -> [String] {
        var changes: [String] = []
        func compare<Value: Equatable>(_ rule: KeyPath<Self, Value?>, lifted: String, set: (Value) -> String) {
            if self[keyPath: rule] != new[keyPath: rule] { changes.append(new[keyPath: rule].map(set) ?? lifted) }
        }
        compare(\.lowest, lifted: "Scores will have no lower limit.") {
            "Scores below \(formatter.exact($0)) will be rejected."
        }
        compare(\.highest, lifted: "Scores will have no upper limit.") {
            "Scores above \(formatter.exact($0)) will be rejected."
        }
        compare(\.idleDays, lifted: "Inactive players will stay on the leaderboard.") {
            "Players will be removed after \(Words.count($0, "day")) without a score."
        }
        compare(\.seasonsKept, lifted: "All seasons will be kept.") {
            "Only the last \(Words.count($0, "season")) will be kept. Older seasons will be permanently deleted."
        }
        if claimHold != new.claimHold, let choice = Self.claimHolds.first(where: { $0.hold == new.claimHold }) {
            changes.append("Rewards can be claimed \(choice.words).")
        }
        for (old, minimum) in zip(minimums, new.minimums) where old != minimum {
            let score = minimum.score.map { "A score of \(formatter.exact($0)) or better" } ?? "No minimum score"
            changes.append("\(score) is needed for \(minimum.subject).")
        }
        for choice in Self.closings
        where choice.isEarly == new.closesAfterDuration && choice.isEarly != closesAfterDuration {
            changes.append("A season closes \(choice.words).")
        }
        return changes
    }
}

extension Form {
    fileprivate func value(_ name: String, on definition: LeaderboardDefinition) throws(AdminProblem) -> Column.Value? {
        guard let text = self[name], let column = definition.columns.first else { return nil }
        do { return try FieldFormat.score(of: column, definition.notations[0]).parse(text) } catch {
            throw AdminProblem(explaining: error)
        }
    }

    fileprivate func count(_ name: String, upTo maximum: Int) throws(AdminProblem) -> Int? {
        guard let text = self[name] else { return nil }
        guard let number = integer(name, in: 1...maximum) else {
            throw AdminProblem(.invalidFields, "“\(text)” isn’t a number from 1 to \(Words.number(maximum)).")
        }
        return number
    }
}
