import Foundation

public struct Entry: Sendable, Hashable {
    public let rank: Int
    public let user: String
    public let name: String?
    public let country: String?
    public let avatar: String?
    public let tag: String?
    /// Other players then get an alias as `user`.
    public let isAnonymous: Bool
    /// The formatted score, such as `1:23.456`. Nil unless a column has a format or unit.
    public let display: String?
    /// Nil without an attachment.
    public let attachmentBytes: Int?
    /// The seed with which the attachment was played. Nil while the recording is withheld.
    public let seed: String?
    /// The build with which it was played, on a leaderboard with `runs`.
    public let build: String?
    /// One for each column.
    public let scores: [Score]
    public var score: Score { scores[0] }
    public let updatedAt: Date?
    public let metadata: JSON
    /// Only `rank` gives it.
    public let total: Int?
    /// Only `rank` gives it.
    public let percentile: Double?
    /// The rank among `friends`, or among the users of `ranks` with `sorted`.
    public let relativeRank: Int?
    /// Only in a ranking of clans, where `user` is the clan's name.
    public let members: Int?
    /// Only `rank` gives it, as a page does.
    public let ranking: String?

    init(_ json: JSON) throws {
        rank = try required(json["rank"].int)
        user = try required(json["user"].string)
        scores = try required(json.scores())
        name = json["name"].string
        (country, avatar, tag, isAnonymous) = json.profile
        display = json["display"].string
        attachmentBytes = json["attachment_bytes"].int
        seed = json["seed"].string
        build = json["build"].string
        updatedAt = json["updated_at"].date
        metadata = json["metadata"]
        total = json["total"].int
        percentile = json["percentile"].number?.double
        relativeRank = json["relative_rank"].int
        members = json["members"].int
        ranking = json["ranking"].string
    }
}

/// The user's entry after a submission.
public struct Place: Sendable, Hashable {
    public struct Window: Sendable, Hashable {
        public let window: String
        public let season: String
        public let accepted: Bool
        /// The season had ended, and there are no scores and ranks.
        public let late: Bool
        public let rank: Int?
        public let previousRank: Int?
        public let scores: [Score]

        init(_ json: JSON) throws {
            window = try required(json["window"].string)
            season = try required(json["season"].string)
            accepted = json["accepted"] == true
            late = json["late"] == true
            rank = json["rank"].int
            previousRank = json["previous_rank"].int
            scores = json.scores() ?? []
        }
    }

    public struct Level: Sendable, Hashable {
        public let dimension: String
        public let value: String
        /// Whether the score improved the user's entry on this level.
        public let accepted: Bool
        public let rank: Int?
        public let previousRank: Int?
        public let scores: [Score]
        public let previousScores: [Score]
        public let windows: [Window]

        init(_ json: JSON) throws {
            dimension = try required(json["dimension"].string)
            value = try required(json["value"].string)
            accepted = json["accepted"] == true
            rank = json["rank"].int
            previousRank = json["previous_rank"].int
            scores = json.scores() ?? []
            previousScores = json.scores("previous_score") ?? []
            windows = try json["windows"].list(Window.init)
        }
    }

    /// False if the entry was as good or better, or if the score is pending.
    public let accepted: Bool
    /// The score waits for a verdict. `score` is then the submitted one, and all ranks are those that it would get.
    public let isPending: Bool
    /// The ID of the pending run.
    public let run: String?
    /// Whether an earlier try had entered the score.
    public let replayed: Bool
    /// The error code if `metadata.name` wasn't stored as the player's name.
    public let nameError: String?
    public let rank: Int?
    public let previousRank: Int?
    public let scores: [Score]
    public var score: Score { scores[0] }
    public let previousScores: [Score]
    public let windows: [Window]
    /// One for each level that the score names.
    public let levels: [Level]

    init(_ json: JSON) throws {
        accepted = json["accepted"] == true
        isPending = json["pending"] == true
        run = json["run"].string
        replayed = json["replayed"] == true
        nameError = json["name_error"].string
        rank = json["rank"].int
        previousRank = json["previous_rank"].int
        scores = try required(json.scores())
        previousScores = json.scores("previous_score") ?? []
        windows = try json["windows"].list(Window.init)
        levels = try (json["levels"].array ?? []).map(Level.init)
    }
}

public struct Page: Sendable {
    /// The name that the request's `ranking` stands for, such as `cohort:3` for `main`. Nil without that option, and
    /// among friends.
    public let ranking: String?
    public let entries: [Entry]
    public let me: Entry?
    public let total: Int
    public let season: String?
    public let nextReset: Date?
    private let cursors: (next: String?, prev: String?)
    private let turn: @Sendable (_ cursor: String?) async throws -> Page?

    init(_ json: JSON, turn: @escaping @Sendable (String?) async throws -> Page?) throws {
        entries = try required(json["entries"].array).map(Entry.init)
        ranking = json["ranking"].string
        me = json["me"] == .null ? nil : try Entry(json["me"])
        total = try required(json["total"].int)
        season = json["season"].string
        nextReset = json["next_reset"].date
        cursors = (json["next"].string, json["prev"].string)
        self.turn = turn
    }

    /// Nil after the last page.
    public func next() async throws -> Page? { try await turn(cursors.next) }
    public func prev() async throws -> Page? { try await turn(cursors.prev) }
}

public struct Ranks: Sendable, Hashable {
    public let entries: [Entry]
    public let notFound: [String]
    public let total: Int

    init(_ json: JSON) throws {
        entries = try required(json["entries"].array).map(Entry.init)
        notFound = try required(json["not_found"].array).compactMap(\.string)
        total = try required(json["total"].int)
    }
}

func required<Value>(_ value: Value?) throws -> Value {
    guard let value else { throw LaurelError.badAnswer() }
    return value
}

extension JSON {
    func scores(_ name: String = "score") -> [Score]? {
        let scores = (self[name + "s"].array ?? [self[name]]).compactMap {
            $0.number ?? $0.string.flatMap { Score($0) }
        }
        return scores.isEmpty ? nil : scores
    }

    func list<Element>(_ read: (JSON) throws -> Element) throws -> [Element] { try required(array).map(read) }

    func optional<Value>(_ read: (JSON) throws -> Value) rethrows -> Value? { self == .null ? nil : try read(self) }

    var profile: (country: String?, avatar: String?, tag: String?, isAnonymous: Bool) {
        (self["country"].string, self["avatar"].string, self["tag"].string, self["anonymous"] == true)
    }

    var date: Date? {
        string.flatMap { try? Date.ISO8601FormatStyle(includingFractionalSeconds: $0.contains(".")).parse($0) }
    }
}
