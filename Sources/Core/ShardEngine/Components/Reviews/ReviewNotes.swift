import Leaderboards
import ShardModel

/// The keys of the notes that store rules and reviews:
///
///   A                     the rules
///   B, run user, id       a review
///   C, u8 state, place    the key of a review, newest first
///   D, id                 the key of a review
///   E                     the number of flagged scores so far
enum ReviewNote {
    static let rules = [UInt8(ascii: "A")]
    static let reviews = [UInt8(ascii: "B")]
    static let count = [UInt8(ascii: "E")]

    static func reviews(of user: [UInt8]) -> [UInt8] { NoteKey<ScoreReview>("B", user).bytes }

    static func queue(_ state: ScoreReview.State) -> [UInt8] { [UInt8(ascii: "C"), UInt8(state.index)] }
    static func lookup(_ id: String) -> [UInt8] { [UInt8(ascii: "D")] + id.utf8 }

    /// Inverted, so that ascending keys have descending times and ids.
    static func place(_ at: Timestamp, _ id: String) -> [UInt8] {
        let time = withUnsafeBytes(of: (at.milliseconds ^ .min).bigEndian) { Array($0) }
        return (time + Array(id.utf8) + [0]).map { ~$0 }
    }

    struct Count: FieldCoded {
        let value: Int

        init(_ value: Int) { self.value = value }

        static let layout = Layout(Self.init, .count(\.value))
    }
}

extension ReviewFilter {
    /// Newest first.
    func page(of reviews: [ScoreReview]) -> [ScoreReview] {
        let placed = reviews.filter(admits).map { (place: ($0.at, $0.id), review: $0) }
        return placed.sorted { $0.place > $1.place }.prefix(limit).map(\.review)
    }
}

extension Notes {
    /// Nil if they were never set.
    var reviewRules: [ReviewRule]? { decoded(ReviewNote.rules) }
    var reviewCount: Int { (decoded(ReviewNote.count) as ReviewNote.Count?)?.value ?? 0 }
    var hasReviews: Bool { contains(prefix: ReviewNote.reviews) }

    func review(_ id: String) -> ScoreReview? { self[ReviewNote.lookup(id)].flatMap { decoded($0) } }

    /// Oldest first.
    func reviews(of user: [UInt8]) -> [ScoreReview] {
        let reviews: [ScoreReview] = values(withPrefix: ReviewNote.reviews(of: user)).map { Note.value(validated: $0) }
        return reviews.sorted { ($0.number, $0.succession) < ($1.number, $1.succession) }
    }

    /// Newest first.
    func reviews(in state: ScoreReview.State, after last: (at: Timestamp, id: String)? = nil, limit: Int = .max)
        -> [ScoreReview]
    {
        let prefix = ReviewNote.queue(state)
        let start: [UInt8] = last.map { ReviewNote.place($0.at, $0.id) + [0] } ?? []
        var keys: [[UInt8]] = []
        forEach(from: prefix + start) { key, value in
            guard key.starts(with: prefix), keys.count < limit else { return false }
            keys.append(Array(value))
            return true
        }
        return keys.compactMap { decoded($0) }
    }

    /// Newest first.
    func reviews(matching filter: ReviewFilter) -> [ScoreReview] {
        let found: [ScoreReview]
        if let id = filter.id {
            found = review(id).map { [$0] } ?? []
        } else if let user = filter.user {
            found = reviews(of: user)
        } else {
            let states = filter.state.map { [$0] } ?? ScoreReview.State.allCases
            found = states.flatMap { reviews(in: $0, after: filter.after, limit: filter.limit) }
        }
        return filter.page(of: found)
    }

    /// Adds or removes a review with its index entries.
    mutating func set(_ review: ScoreReview, isStored: Bool) {
        let id = review.id
        let key = ReviewNote.reviews(of: review.user) + id.utf8
        self[key] = isStored ? review.encoded : nil
        self[ReviewNote.lookup(id)] = isStored ? key : nil
        self[ReviewNote.queue(review.state) + ReviewNote.place(review.at, id)] = isStored ? key : nil
        if review.number > reviewCount { self[ReviewNote.count] = ReviewNote.Count(review.number).encoded }
    }
}

/// A point in a leaderboard's history.
struct Milestone: FieldCoded {
    /// How many reviews had been opened. Unlike times, this orders the commands of one record.
    var reviewCount: Int
    var at: Timestamp

    static let layout = Layout(Self.init, .count(\.reviewCount), .time(\.at))
}
