package import Leaderboards

// A contest and its rules, in definitions: the properties in the order below, as `ByteWriter+Values.swift` writes them.

extension Contest: ByteCoded {
    package func write(to writer: inout ByteWriter) {
        builds.write(to: &writer)
        writer.writeOptional(value: tournament)
        rewards.write(to: &writer)
        groups.write(to: &writer)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init()
        builds = try reader.readValue()
        tournament = try reader.readOptionalValue()
        rewards = try reader.readValue()
        groups = try reader.readValue()
    }
}

extension BuildRule: ByteCoded {
    package func write(to writer: inout ByteWriter) {
        writer.writeRuns(refused)
        writer.write(flag: isRequired)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init()
        refused = try reader.readStrings()
        isRequired = try reader.readFlag()
    }
}

extension Tournament: ByteCoded {
    package func write(to writer: inout ByteWriter) {
        writer.writeRun(window)
        writer.write(flag: needsJoining)
        writer.writeOptional(count: joinSeconds)
        writer.writeOptional(count: durationSeconds)
        writer.writeOptional(count: playSeconds)
        writer.writeOptional(count: capacity)
        writer.writeOptional(count: attempts)
        writer.writeOptional(count: cohortSize)
        writer.writeOptional(match)
        writer.writeOptional(value: leagues)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init(window: try reader.readString())
        needsJoining = try reader.readFlag()
        joinSeconds = try reader.readOptionalCount()
        durationSeconds = try reader.readOptionalCount()
        playSeconds = try reader.readOptionalCount()
        capacity = try reader.readOptionalCount()
        attempts = try reader.readOptionalCount()
        cohortSize = try reader.readOptionalCount()
        match = try reader.readOptionalString()
        leagues = try reader.readOptionalValue()
    }
}

extension Leagues: ByteCoded {
    package func write(to writer: inout ByteWriter) {
        writer.writeRuns(names)
        writer.writeCount(promoted)
        writer.writeCount(demoted)
        writer.writeOptional(count: idleSeasons)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init(names: try reader.readStrings())
        promoted = try reader.readCount()
        demoted = try reader.readCount()
        idleSeasons = try reader.readOptionalCount()
    }
}

extension Reward: ByteCoded {
    package func write(to writer: inout ByteWriter) {
        writer.writeRun(name)
        writer.writeRun(window)
        writer.writeOptional(count: rank)
        writer.writeOptional(count: millionths)
        writer.writeOptional(league)
        writer.writeOptional(prize)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init(name: try reader.readString(), window: try reader.readString())
        rank = try reader.readOptionalCount()
        millionths = try reader.readOptionalCount()
        league = try reader.readOptionalString()
        prize = try reader.readOptionalArray()
    }
}

extension GroupRule: ByteCoded {
    package func write(to writer: inout ByteWriter) {
        writer.writeRun(dimension)
        writer.write(flag: isAverage)
        writer.writeOptional(count: top)
        writer.write(flag: switchesNextSeason)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        self.init(dimension: try reader.readString())
        isAverage = try reader.readFlag()
        top = try reader.readOptionalCount()
        switchesNextSeason = try reader.readFlag()
    }
}
