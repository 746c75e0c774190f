package import Leaderboards

/// A section of the ranking of groups, or one group with a section of its members.
package struct GroupPage: Hashable, Sendable {
    package struct Group: Hashable, Sendable {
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
    }

    package var dimension = ""
    package var season: String?
    package var total = 0
    package var groups: [Group] = []
    package var members: [Entry] = []

    package init() {}
}

/// The group of a user.
package struct GroupMembership: Hashable, Sendable {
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
}

extension GroupPage: ByteCoded {
    package func write(to writer: inout ByteWriter) {
        writer.writeRun(dimension)
        writer.writeOptional(season)
        writer.writeCount(total)
        groups.write(to: &writer)
        members.write(to: &writer)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        dimension = try reader.readString()
        season = try reader.readOptionalString()
        total = try reader.readCount()
        groups = try reader.readValue()
        members = try reader.readValue()
    }
}

extension GroupPage.Group: ByteCoded {
    package func write(to writer: inout ByteWriter) {
        writer.writeCount(rank)
        writer.writeRun(name)
        score.write(to: &writer)
        writer.writeCount(memberCount)
        writer.writeCount(countedCount)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        rank = try reader.readCount()
        name = try reader.readArray()
        score = try reader.readValue()
        memberCount = try reader.readCount()
        countedCount = try reader.readCount()
    }
}

extension GroupMembership: ByteCoded {
    package func write(to writer: inout ByteWriter) {
        writer.writeRun(user)
        writer.writeOptional(dimension)
        writer.writeRun(group)
        writer.writeOptional(at)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        user = try reader.readArray()
        dimension = try reader.readOptionalString()
        group = try reader.readArray()
        at = try reader.readOptionalTime()
    }
}
