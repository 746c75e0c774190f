package import Leaderboards
package import ShardModel

/// Where a score would be if a new user submitted it now.
package struct ScoreSearch: RankingSearch {
    package struct Finding: Sendable {
        package let rank: Int
        /// How many entries would be listed before it.
        package let place: Int
        package let betterCount: Int
        package let equalCount: Int
        package let above: [Entry]
        package let below: [Entry]
    }

    package static let operation: PeerOperation = "search-score"
    package var bisectionCount: Int { 2 + radius / 20 }

    let score: Score
    let radius: Int

    package init(_ score: Score, radius: Int) {
        self.score = score
        self.radius = radius
    }

    package func run(in ranking: SortedRows, metadata: Bool) throws(Refusal) -> Finding {
        let better = try ranking.count(betterThan: score, orEqual: false)
        let asGood = try ranking.count(betterThan: score, orEqual: true)
        let place = ranking.tie == .last ? better : asGood
        let ranksAhead: Int
        switch ranking.tie {
        case .first, .last, .member: ranksAhead = place
        case .sharedWithGap: ranksAhead = better
        case .sharedDense: ranksAhead = try ranking.row(better - 1)?.rank.number ?? 0
        }
        return try Finding(
            rank: ranksAhead + 1, place: place, betterCount: better, equalCount: asGood - better,
            above: ranking.rows(place - radius..<place, metadata: metadata),
            below: ranking.rows(place..<place + radius, metadata: metadata))
    }
}

// In bytes: the properties in their order, with numbers as varints, and optionals as lists.

extension ScoreSearch: PeerMessage {
    package func write(to writer: inout ByteWriter) {
        score.write(to: &writer)
        writer.writeCount(radius)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        score = try Score(from: &reader)
        radius = try reader.readCount(atMost: 1000)
    }
}

extension ScoreSearch.Finding: PeerMessage {
    package func write(to writer: inout ByteWriter) {
        writer.writeCount(rank)
        writer.writeCount(place)
        writer.writeCount(betterCount)
        writer.writeCount(equalCount)
        PeerList(above).write(to: &writer)
        PeerList(below).write(to: &writer)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        rank = try reader.readCount()
        place = try reader.readCount()
        betterCount = try reader.readCount()
        equalCount = try reader.readCount()
        above = try PeerList(from: &reader).elements
        below = try PeerList(from: &reader).elements
    }
}
