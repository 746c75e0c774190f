package import Leaderboards

/// A section of the ranking of groups, or one group with a section of its members.
package struct GroupPage: Hashable, FieldCoded {
    package struct Group: Hashable, FieldCoded {
        /// Equal scores share one: 1-1-3.
        package var rank: Int
        package var name: [UInt8]
        package var score: Score
        package var memberCount: Int
        /// How many of the best members make the score.
        package var countedCount: Int

        package init(rank: Int, name: [UInt8], score: Score, memberCount: Int, countedCount: Int) {
            (self.rank, self.name, self.score) = (rank, name, score)
            (self.memberCount, self.countedCount) = (memberCount, countedCount)
        }

        package static let layout = Layout(
            Self.init, .count(\.rank), .bytes(\.name), .value(\.score), .count(\.memberCount), .count(\.countedCount))
    }

    package var dimension = ""
    package var season: String?
    package var total = 0
    package var groups: [Group] = []
    package var members: [Entry] = []

    package init() {}

    package static let layout = Layout(Self.init).then(
        .text(\.dimension), .optionalText(\.season), .count(\.total), .value(\.groups), .value(\.members))
}

/// The group of a user.
package struct GroupMembership: Hashable, FieldCoded {
    package var user: [UInt8]
    /// Nil for that of the first `GroupRule`.
    package var dimension: String?
    /// Empty for none.
    package var group: [UInt8]
    /// By the leaderboard's clock. Nil for now.
    package var at: Timestamp?

    package init(user: [UInt8], dimension: String?, group: [UInt8], at: Timestamp? = nil) {
        self.at = at
        self.user = user
        self.dimension = dimension
        self.group = group
    }

    package static let layout = Layout(
        Self.init, .bytes(\.user), .optionalText(\.dimension), .bytes(\.group), .optionalTime(\.at))
}
