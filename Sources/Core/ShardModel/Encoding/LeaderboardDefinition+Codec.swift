import Leaderboards

// A definition, in operations and manifests:
//
//   u8      layout version (1, or 2 to 5 if the last parts are needed)
//   varint  definition version
//   u8      tie rule
//   u8      columns, then for each: run name, u8 type (or 128 plus its fixed decimals), u8 order, u8 operator,
//           u8 bounds (1 minimum, 2 maximum), then 8 bytes for each bound, in the column's type
//   u8      windows, then for each: run name, run time zone, i64 grace in milliseconds, u8 schedule:
//             1 every: u8 period (0 day, 1 week, 2 month, 3 year), varint count, u8 anchor?, [i64 day number],
//                      u8 hour, u8 minute, u8 weekday, u8 day, u8 month
//             2 cron:  run text
//             3 fixed: i64 from, i64 until
//             Plus 128 for a window of snapshots: then varint how many are kept
//   u8      dimensions, then for each: run name, followed by a byte 1 if it describes the run
//   from version 2 on: varint days after which idle members expire, varint the day since when that holds, varint seasons kept;
//           0 for none. The last has 1,024 added for each day that attachments are kept
//   from version 3 on: the contest (Contest+Codec), i64 milliseconds that the test clock is ahead
//   from version 4 on: the title, then each column's format and unit; each u8 1 and a run, or 0
//   in version 5: for each dimension varint listed values and a run for each; varint the largest attachment plus 1, or 0
extension LeaderboardDefinition: ByteCoded {
    private static let plainVersion: UInt8 = 1
    private static let layoutVersion: UInt8 = 5

    package func write(to writer: inout ByteWriter) {
        let hasDisplay = restrictsScores || title != nil || !notations.isEmpty
        let hasContest = hasDisplay || !contest.isEmpty || clockOffsetMilliseconds != 0
        let layout: UInt8 =
            restrictsScores
            ? Self.layoutVersion : hasDisplay ? 4 : hasContest ? 3 : expiry.isEmpty ? Self.plainVersion : 2
        writer.write(layout)
        writer.writeVarint(UInt64(version))
        writer.write(tie.rawValue)
        writer.write(UInt8(columns.count))
        for column in columns { column.write(to: &writer) }
        writer.write(UInt8(windows.count))
        for window in windows { window.write(to: &writer) }
        writer.write(UInt8(dimensions.count))
        for dimension in dimensions {
            writer.writeRun(runDimensions.contains(dimension) ? dimension + Self.runMark : dimension)
        }
        if hasContest || !expiry.isEmpty { expiry.write(to: &writer) }
        guard hasContest else { return }
        contest.write(to: &writer)
        writer.write(clockOffsetMilliseconds)
        if hasDisplay { writeDisplay(to: &writer) }
        guard restrictsScores else { return }
        for dimension in dimensions { writer.writeRuns(allowedValues[dimension] ?? []) }
        writer.writeOptional(count: attachmentByteCountMax)
    }

    package init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        let layout: UInt8 = try reader.read()
        guard Self.plainVersion...Self.layoutVersion ~= layout else { throw .invalid("definition layout") }
        let version = UInt32(truncatingIfNeeded: try reader.readVarint())
        guard let tie = TieRule(rawValue: try reader.read()) else { throw .invalid("tie rule") }
        self.init(columns: [], tie: tie, version: version)
        for _ in 0..<(try reader.read(UInt8.self)) { columns.append(try Column(from: &reader)) }
        for _ in 0..<(try reader.read(UInt8.self)) { windows.append(try WindowDefinition(from: &reader)) }
        for _ in 0..<(try reader.read(UInt8.self)) { try readDimension(from: &reader) }
        if layout > Self.plainVersion { expiry = try Expiry(from: &reader) }
        if layout >= 3 {
            (contest, clockOffsetMilliseconds) = (try reader.readValue(), try reader.read())
        }
        if layout >= 4 { try readDisplay(from: &reader) }
        if layout >= 5 {
            for dimension in dimensions {
                let values = try reader.readStrings()
                if !values.isEmpty { allowedValues[dimension] = values }
            }
            attachmentByteCountMax = try reader.readOptionalCount()
        }
        // Other checks may depend on the version of the time zone data; these never do.
        guard 1...Score.columnCountMax ~= columns.count, windows.count <= Self.windowCountMax,
            dimensions.count <= Self.dimensionCountMax
        else { throw .invalid("definition") }
    }
}

extension LeaderboardDefinition {
    /// Not allowed in names.
    private static let runMark = "\u{1}"

    private mutating func readDimension(from reader: inout ByteReader) throws(ByteReader.Problem) {
        var name = try reader.readString()
        if name.hasSuffix(Self.runMark) {
            name.removeLast()
            runDimensions.insert(name)
        }
        dimensions.append(name)
    }

    private func writeDisplay(to writer: inout ByteWriter) {
        writer.writeOptional(title)
        for index in columns.indices {
            writer.writeOptional(notations[index]?.format?.rawValue)
            writer.writeOptional(notations[index]?.unit)
        }
    }

    private mutating func readDisplay(from reader: inout ByteReader) throws(ByteReader.Problem) {
        title = try reader.readOptionalString()
        for index in columns.indices {
            let name = try reader.readOptionalString()
            let format = name.flatMap { Notation.Format(rawValue: $0) }
            guard name == nil || format != nil else { throw .invalid("format") }
            notations[index] = Notation(format: format, unit: try reader.readOptionalString())
        }
    }
}

extension Expiry {
    private static let dayFactor = 1024

    fileprivate func write(to writer: inout ByteWriter) {
        writer.writeVarint(UInt64(idleDays ?? 0))
        writer.writeVarint(UInt64(idleSince))
        writer.writeVarint(UInt64((seasonsKept ?? 0) + Self.dayFactor * (attachmentDays ?? 0)))
    }

    fileprivate init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        func positive(_ number: Int) -> Int? { number == 0 ? nil : number }
        self.init(idleDays: positive(try reader.readCount(atMost: Self.idleDaysMax)))
        idleSince = try reader.readCount(atMost: Int(UInt16.max))
        let kept = try reader.readCount(atMost: Self.dayFactor * Self.idleDaysMax + Self.seasonsKeptMax)
        (seasonsKept, attachmentDays) = (positive(kept % Self.dayFactor), positive(kept / Self.dayFactor))
    }
}

extension Column {
    private static let decimalsMark: UInt8 = 128

    fileprivate func write(to writer: inout ByteWriter) {
        writer.writeRun(name)
        writer.write(decimals.map { Self.decimalsMark | UInt8(clamping: $0) } ?? type.rawValue)
        writer.write(order.rawValue)
        writer.write(`operator`.rawValue)
        writer.write(UInt8((minimum == nil ? 0 : 1) | (maximum == nil ? 0 : 2)))
        for bound in [minimum, maximum] {
            if let bound { writer.write(bits(of: bound) ?? 0) }
        }
    }

    fileprivate init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        let name = try reader.readString()
        let tag: UInt8 = try reader.read()
        let decimals = tag < Self.decimalsMark ? nil : Int(tag - Self.decimalsMark)
        guard decimals ?? 0 <= Self.decimalsMax, let type = decimals == nil ? ValueType(rawValue: tag) : .decimal,
            let order = Order(rawValue: try reader.read()),
            let `operator` = Operator(rawValue: try reader.read())
        else { throw .invalid("column") }
        self.init(name: name, type: type, order: order, operator: `operator`, decimals: decimals)
        let bounds: UInt8 = try reader.read()
        if bounds & 1 != 0 { minimum = value(ofBits: try reader.read()) }
        if bounds & 2 != 0 { maximum = value(ofBits: try reader.read()) }
    }
}

extension WindowDefinition {
    /// Covers the allowed years of an anchor, with a margin.
    private static let dayNumbers = -4_000_000...4_000_000
    private static let snapshotMark: UInt8 = 128
    private static let periods: [CalendarCycle.Period] = [.day, .week, .month, .year]

    fileprivate func write(to writer: inout ByteWriter) {
        writer.writeRun(name)
        writer.writeRun(timeZone)
        writer.write(grace.milliseconds)
        let mark: UInt8 = snapshotsKept == nil ? 0 : Self.snapshotMark
        defer { if let snapshotsKept { writer.writeVarint(UInt64(snapshotsKept)) } }
        switch schedule {
        case .allTime: writer.write(mark)
        case .every(let cycle):
            writer.write(mark | 1)
            writer.write(UInt8(Self.periods.firstIndex(of: cycle.period) ?? 0))
            writer.writeVarint(UInt64(cycle.count))
            writer.write(UInt8(cycle.anchor == nil ? 0 : 1))
            if let anchor = cycle.anchor { writer.write(Int64(anchor.dayNumber)) }
            writer.write(UInt8(cycle.time.hour))
            writer.write(UInt8(cycle.time.minute))
            writer.write(UInt8(cycle.weekday.rawValue))
            writer.write(UInt8(cycle.day))
            writer.write(UInt8(cycle.month))
        case .cron(let expression):
            writer.write(mark | 2)
            writer.writeRun(expression.text)
        case .fixed(let from, let until):
            writer.write(mark | 3)
            writer.write(from.milliseconds)
            writer.write(until.milliseconds)
        }
    }

    fileprivate init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        let name = try reader.readString()
        let timeZone = try reader.readString()
        let grace = Duration.milliseconds(try reader.read(Int64.self))
        guard .zero...Self.graceMax ~= grace else { throw .invalid("grace") }
        let schedule: WindowSchedule
        let tag: UInt8 = try reader.read()
        switch tag & ~Self.snapshotMark {
        case 0: schedule = .allTime
        case 1:
            let period = Int(try reader.read(UInt8.self))
            let count = try reader.readCount(atMost: CalendarCycle.countMax)
            let hasAnchor = try reader.read(UInt8.self) == 1
            let dayNumber = hasAnchor ? Int(try reader.read(Int64.self)) : 0
            guard Self.dayNumbers.contains(dayNumber) else { throw .invalid("anchor") }
            let anchor = hasAnchor ? CivilDate(dayNumber: dayNumber) : nil
            guard period < Self.periods.count,
                let time = TimeOfDay(hour: Int(try reader.read(UInt8.self)), minute: Int(try reader.read(UInt8.self))),
                let weekday = Weekday(rawValue: Int(try reader.read(UInt8.self)))
            else { throw .invalid("cycle") }
            schedule = .every(
                CalendarCycle(
                    Self.periods[period], count: count, anchor: anchor, at: time, weekday: weekday,
                    day: Int(try reader.read(UInt8.self)), month: Int(try reader.read(UInt8.self))))
        case 2:
            do {
                schedule = .cron(try CronExpression(try reader.readString()))
            } catch {
                throw .invalid("cron expression")
            }
        case 3: schedule = .fixed(from: try reader.readTime(), until: try reader.readTime())
        default: throw .invalid("schedule")
        }
        let isSnapshot = tag & Self.snapshotMark != 0
        self.init(
            name: name, schedule: schedule, timeZone: timeZone, grace: grace,
            keepingSnapshots: isSnapshot ? try reader.readCount(atMost: Self.snapshotsMax) : nil)
    }
}

extension Duration {
    fileprivate var milliseconds: Int64 {
        components.seconds * 1000 + components.attoseconds / 1_000_000_000_000_000
    }
}
