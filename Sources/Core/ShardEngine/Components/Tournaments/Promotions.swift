import Leaderboards

/// Where a season's places take the players of its leagues.
struct Promotions {
    private let places: SeasonPlaces
    let ladder: Ladder

    private var leaderboard: Leaderboard { places.leaderboard }

    /// Nil if the ranking has no leagues.
    init?(by places: SeasonPlaces) {
        guard places.cohortDimension != nil,
            let ladder = places.leaderboard.formerLadder(ofSeasonAt: places.index) ?? places.leaderboard.ladder
        else { return nil }
        (self.places, self.ladder) = (places, ladder)
    }

    /// The number of a player's next league. A player without a place counts as the last.
    func league(of user: [UInt8], after league: Int) -> Int {
        ladder.number(of: rung(after: ladder.rung(of: league), at: places.slot(of: user).flatMap(places.position)))
    }

    /// The name of the league that follows a player's present one.
    ///
    /// - Parameter storesMoves: false for a season that closed in a version that stored neither results nor moves
    func league(of user: [UInt8], after name: String, at position: SeasonPlaces.Position, storesMoves: Bool) -> String?
    {
        guard let rung = ladder.leagues.names.firstIndex(of: name) else { return nil }
        // Once the player has joined a later season, moderation can't change where this one has moved them.
        if let move = leaderboard[places.season.note.move(of: user)] {
            return ladder.leagues.name(of: ladder.rung(of: move.league))
        }
        if storesMoves, let seat = leaderboard[Note.seat(of: user)], seat.season != places.season.season.id {
            return ladder.leagues.name(of: rung)
        }
        return ladder.leagues.name(of: self.rung(after: rung, at: position))
    }

    private func rung(after rung: Int, at position: SeasonPlaces.Position?) -> Int {
        var leagues = ladder.leagues
        guard let position else { return leagues.league(after: rung, ahead: nil, of: 0) }
        if !places.reaches(leagues.minimumScore, position) { leagues.promoted = 0 }
        let joined = places.cohort(of: position.tree).map { leaderboard.playerCount(of: $0, in: places.season) } ?? 0
        return leagues.league(after: rung, ahead: position.ahead, of: max(joined, position.total))
    }
}

extension SeasonPlaces {
    func cohort(of tree: UInt32) -> Cohort? {
        cohortDimension.flatMap { leaderboard[season.note.cohort(named: board.members.valueName(tree, dimension: $0))] }
    }
}
