internal import Codecs
internal import EventHistories
internal import Leaderboards
internal import NIOCore

/// Consecutive scores of one project, encoded as one row. Invariant: it has at least one.
struct ScoreBlock: Sendable {
    /// The place of the last score. Turns are encoded relative to it, so it can be set after encoding.
    var last: EventPlace
    let count: Int
    private let earliest: Int64
    /// No score is later. For a sealed block, that includes all blocks before it, so that a time can be looked up.
    var latest: Int64
    private let numbers: [UInt8]
    /// The byte 0 and the texts, or the byte 1 and their gzip.
    private let texts: [UInt8]

    static let columns = "last_turn, last_number, scores, earliest_at, latest_at, numbers, texts"

    /// - Parameter compresses: false for Postgres, which compresses large values itself and can't read gzip
    init(_ scores: ArraySlice<PackedScore>, compresses: Bool) {
        self = NewBlock(scores, compresses: compresses).block
    }

    fileprivate init(_ builder: borrowing BlockBuilder, compresses: Bool) {
        (last, count, earliest, latest) = (builder.last, builder.count, builder.earliest, builder.latest)
        numbers = builder.encoder.numbers
        let plain = builder.encoder.texts
        texts = compresses && plain.count > 2048 ? [1] + Array(buffer: ByteBuffer(bytes: plain).gzipped()) : [0] + plain
    }

    init(_ row: inout SQLRow) throws(SQLError) {
        last = try row.place()
        (count, earliest, latest) = (try row.number(), try row.integer(), try row.integer())
        (numbers, texts) = (try row.bytes(), try row.bytes())
    }

    /// The part of `blockSize` that depends on the scores.
    var byteCount: Int { 4 * count + numbers.count + texts.count }

    /// In the order of `columns`.
    var values: [SQLValue] {
        last.values + [.number(count), .integer(earliest), .integer(latest), .bytes(numbers), .bytes(texts)]
    }

    func scores(in range: ScoreRange = ScoreRange()) throws(SQLError) -> [PackedScore] {
        var decoder = try makeDecoder()
        var scores: [PackedScore] = []
        while try decoder.advance() {
            if range.contains(decoder.place, decoder.member) { scores.append(decoder.score) }
        }
        return scores
    }

    fileprivate var isCompressed: Bool { texts.first != 0 }

    func makeDecoder() throws(SQLError) -> ScoreDecoder {
        ScoreDecoder(numbers: numbers, texts: try plainTexts(), lastTurn: last.turn)
    }

    private func plainTexts() throws(SQLError) -> ArraySlice<UInt8> {
        if !isCompressed { return texts.dropFirst() }
        var limits = GzipInflater.Limits()
        // Repeated metadata can reach any ratio.
        limits.allowance = limits.outputByteCountMax
        let inflater = GzipInflater(limits: limits)
        inflater.append(ByteBuffer(bytes: texts.dropFirst()))
        var plain: [UInt8] = []
        do {
            while let piece = try inflater.next() { plain += Array(buffer: piece) }
            try inflater.finish()
        } catch { throw ScoreDecoder.damaged }
        return plain[...]
    }
}

/// A block that is about to be stored, with the keys of its players.
struct NewBlock: Sendable {
    var block: ScoreBlock
    /// Distinct.
    let keys: [UInt32]

    init(_ scores: ArraySlice<PackedScore>, compresses: Bool) {
        var builder = BlockBuilder(lastTurn: scores.last!.place.turn)
        for score in scores { builder.append(score) }
        self.init(builder, compresses: compresses)
    }

    init(_ builder: borrowing BlockBuilder, compresses: Bool) {
        self.init(ScoreBlock(builder, compresses: compresses), keys: builder.keys)
    }

    /// The scores of a stored block after a turn; nil if there are none. A whole block keeps its encoding if it can.
    init?(_ stored: ScoreBlock, after turn: Int64, compresses: Bool) throws(SQLError) {
        if stored.last.turn <= turn { return nil }
        var (decoder, keys) = (try stored.makeDecoder(), [UInt32]())
        while stored.isCompressed == compresses, try decoder.advance(), decoder.place.turn > turn {
            keys.append(decoder.member.key)
        }
        if keys.count == stored.count {
            self.init(stored, keys: keys)
        } else {
            let scores = try stored.scores(in: ScoreRange(after: EventPlace(turn: turn, number: .max)))
            if scores.isEmpty { return nil }
            self.init(scores[...], compresses: compresses)
        }
    }

    private init(_ block: ScoreBlock, keys: [UInt32]) { (self.block, self.keys) = (block, Self.distinct(keys)) }

    /// Keys are hashes, so a bitmap rules out nearly all repetitions.
    private static func distinct(_ keys: [UInt32]) -> [UInt32] {
        var (seen, distinct) = ([Bool](repeating: false, count: 4096), [UInt32]())
        distinct.reserveCapacity(keys.count)
        for key in keys where !exchange(&seen[Int(key % 4096)], with: true) || !distinct.contains(key) {
            distinct.append(key)
        }
        return distinct
    }
}

/// Encodes a block, one score at a time.
struct BlockBuilder: ~Copyable {
    fileprivate var encoder = ScoreEncoder()
    fileprivate var last: EventPlace
    fileprivate var earliest = Int64.max
    fileprivate var latest = Int64.min
    fileprivate var keys: [UInt32] = []

    init(lastTurn: Int64) { last = EventPlace(turn: lastTurn, number: 0) }

    var count: Int { keys.count }

    mutating func append(_ score: borrowing PackedScore) {
        encoder.append(score, lastTurn: last.turn)
        last.number = score.place.number
        (earliest, latest) = (min(earliest, score.at.milliseconds), max(latest, score.at.milliseconds))
        keys.append(score.member.key)
    }
}

/// The scores that indexes can find: those strictly between two places, of all players or of some.
struct ScoreRange {
    let after: EventPlace
    let before: EventPlace
    /// By their keys.
    let members: [UInt32: [PackedMember]]?

    init(of users: [String]? = nil, after: EventPlace = .start, before: EventPlace = .end) {
        (self.after, self.before) = (after, before)
        members = users.map { Dictionary(grouping: $0.map { PackedMember($0) }, by: \.key) }
    }

    func contains(_ place: EventPlace, _ member: PackedMember) -> Bool {
        if let members, members[member.key]?.contains(member) != true { return false }
        return after < place && place < before
    }
}

extension EventPlace {
    /// After all events.
    static let end = EventPlace(turn: .max, number: .max)

    var values: [SQLValue] { [.integer(turn), .integer(number)] }
}
