package import Leaderboards
import ShardModel

/// Identifies work that a restored node redoes by itself, so that its events get the same ids in any record.
///
/// Operation 74 changes no state: u64 the cause of the record's following operations, or 0 if they have none.
struct EventCause: Hashable, Sendable, ByteCoded {
    /// Part of the hash, so never change a number.
    enum Kind: UInt8 {
        case commit = 1
        case crossing, expiry, opening, dropping, mark, adoption
    }

    static let absent = EventCause(value: 0)

    private let value: UInt64

    private init(value: UInt64) { self.value = value }

    /// Nil if the leaderboard has no events.
    ///
    /// - Parameters:
    ///   - number: with `name`, tells the work from all other work of its kind on the leaderboard
    init?(_ kind: Kind, in leaderboard: Leaderboard, number: Int64, name: [UInt8] = []) {
        guard leaderboard.kind.mayOwnLevels || kind == .expiry && leaderboard.kind == .level else { return nil }
        var writer = ByteWriter()
        writer.write(kind.rawValue)
        writer.write(leaderboard.incarnation)
        // A test clock can pass the same deadline twice.
        writer.write(leaderboard.form.definition.clockOffsetMilliseconds)
        writer.write(number)
        writer.writeRun(name)
        value = max(IDHash(of: writer.bytes).value, 1)
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) { value = try reader.read() }
    func write(to writer: inout ByteWriter) { writer.write(value) }
}

extension Shard {
    /// Attributes the next operations to a cause, and returns the previous one, which the caller sets again. Ignores nil.
    @discardableResult
    func setCause(_ cause: EventCause?, _ record: inout RecordBuilder) -> EventCause {
        let previous = record.cause
        guard let cause, cause != previous else { return previous }
        begin(.cause, in: &record)
        cause.write(to: &record.writer)
        record.cause = cause
        return previous
    }

    /// Runs a command of a crossing.
    ///
    /// - Parameter number: of its footprint; nil if no other attempt would run it
    package func withCause<Value>(
        crossing: UInt64, step number: UInt32?, on keys: some Sequence<LeaderboardKey>, _ record: inout RecordBuilder,
        _ body: (inout RecordBuilder) -> Value
    ) -> Value {
        guard let number else { return body(&record) }
        let step = Int64(bitPattern: crossing &+ UInt64(number))
        var cause: EventCause?
        for key in keys where cause == nil {
            guard let leaderboard = inMemory(key) else { continue }
            cause = EventCause(.crossing, in: leaderboard, number: step)
        }
        let outer = setCause(cause, &record)
        defer { setCause(outer, &record) }
        return body(&record)
    }
}

/// Follows the causes in one record, and derives `EventID.identity` from them.
///
/// An identity depends neither on ranks, which may differ when work is redone, nor on which events a reader wants.
struct CauseTracker: Sendable {
    var cause = EventCause.absent
    /// One `ZADD` can name a member twice.
    private var scoreCounts: [EventCause: Int] = [:]

    mutating func countScore() { scoreCounts[cause, default: 0] += 1 }

    func identify(_ event: inout FeedEvent) {
        if cause == .absent { return }
        var names = [event.key.project, event.key.id]
        if case .leader(let lead) = event.content { names += [lead.window ?? "", lead.season ?? ""] }
        if let level = event.level { names += [level.name, level.value] }
        if case .membership(let membership) = event.content { names.append(membership.dimension ?? "") }
        var writer = ByteWriter()
        cause.write(to: &writer)
        writer.writeCount(scoreCounts[cause] ?? 0)
        writer.writeRuns(names)
        writer.writeRun(event.user ?? [])
        event.id.identity = max(IDHash(of: writer.bytes).value, 1)
    }
}
