import Leaderboards
import ShardModel

/// What lets a run be entered later as if it hadn't waited.
struct RunWait {
    /// When it began to wait, in real time.
    var queuedAt: Timestamp?
    /// In real time. Nil for a run that 0.3.0 had to read, which then has no `values` either.
    var arrivedAt: Timestamp?
    var values: [SeasonValue] = []
    /// The leaderboard's review rules when it arrived. Nil if it was entered at once, or has no `arrivedAt`.
    var reviewRules: [ReviewRule]?
}

/// A byte with 1 if `queuedAt` follows, 2 for `arrivedAt` and `values`, and 4 for `reviewRules`. The last two need
/// log revision 4.
extension RunWait: ByteCoded {
    func write(to writer: inout ByteWriter) {
        writer.write(UInt8((queuedAt == nil ? 0 : 1) | (arrivedAt == nil ? 0 : reviewRules == nil ? 2 : 6)))
        if let queuedAt { writer.write(queuedAt.milliseconds) }
        guard let arrivedAt else { return }
        writer.write(arrivedAt.milliseconds)
        values.write(to: &writer)
        reviewRules?.write(to: &writer)
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        let flags: UInt8 = try reader.read()
        guard flags <= 7 else { throw .invalid("flag") }
        if flags & 1 != 0 { queuedAt = try reader.readTime() }
        guard flags & 2 != 0 else { return }
        arrivedAt = try reader.readTime()
        values = try reader.readValue()
        if flags & 4 != 0 { reviewRules = try [ReviewRule](from: &reader) }
    }
}

/// The clan or the cohort of a run's entry in a season, once no later change can reach it.
struct SeasonValue: FieldCoded {
    let window: String
    let dimension: String
    /// Empty for none.
    let value: [UInt8]
    /// Whether the run itself names the value, in time to take an existing entry along.
    let isMove: Bool

    static let layout = Layout(Self.init, .text(\.window), .text(\.dimension), .bytes(\.value), .flag(\.isMove))
}

extension StoredRun {
    func value(of dimension: String, in window: String) -> SeasonValue? {
        wait.values.first { $0.window == window && $0.dimension == dimension }
    }

    func counts(in slot: Leaderboard.SeasonSlot) -> Bool {
        slot.season.contains(run.at) && lateSeasons.withUnsafeBytes { attribute(slot.window, in: $0) } == nil
    }
}

extension Leaderboard {
    /// The real time at which a run arrived. For a ranked one of 0.3.0, only the time of its score is known.
    func arrival(of stored: StoredRun) -> Timestamp {
        stored.wait.arrivedAt ?? (stored.run.isRanked ? nil : stored.wait.queuedAt)
            ?? form.definition.realTime(of: stored.run.at)
    }

    /// The seasons that a run would enter now.
    func openSlots(for stored: StoredRun) -> [SeasonSlot] {
        playedSlots(at: stored.run.at).filter { !$0.isClosed && stored.counts(in: $0) }
    }

    /// Without snapshots, removed windows and the other side of a re-ranking.
    func playedSlots(at time: Timestamp) -> [SeasonSlot] {
        slots(at: time).filter { !$0.isDraft && form.windowNames.contains($0.window) && !showsAllTime($0.window) }
    }
}
