package import Leaderboards

/// The counters of one log, read at one time.
///
/// Counters are totals since the log began. A day gets what they have grown beyond the last stored reading, in the
/// transaction that stores this one. So a round that is repeated, lost or overtaken counts nothing twice, and the next
/// one brings what it had.
package struct MeterRound: Sendable {
    /// Names the log. Each region has its own, and so has each standalone node.
    package var source: String
    package var at: Timestamp
    package var readings: [Reading]
    /// Whether other nodes read the log's other projects, by their own clocks.
    package var isPartial = false

    package struct Reading: Equatable, Sendable {
        package var tenant: String
        package var project: String
        package var plan: String
        package var totals: Quantities
        package var requestsOfKeys: [String: Int64] = [:]
        /// Whether the project is younger than the process that reads it.
        package var isNew = false
        package var isDeleted = false

        package init(tenant: String, project: String, plan: String, _ totals: Quantities) {
            self.tenant = tenant
            self.project = project
            self.plan = plan
            self.totals = totals
        }
    }

    package init(source: String, at: Timestamp, _ readings: [Reading]) {
        self.source = source
        self.at = at
        self.readings = readings
    }

    /// The keys of `Source.totals` that `changes` needs.
    package var accounts: [String] {
        readings.flatMap { reading in [reading.project] + reading.requestsOfKeys.keys.map { "\(reading.project)/\($0)" }
        }
    }

    /// A log that wasn't read for this time is gone, and its levels with it.
    private static let silenceMax = Duration.seconds(300)

    /// The stored state of a source's earlier rounds.
    package struct Source: Sendable {
        package var readAt: Timestamp
        /// By the id of a project, or `project/key`.
        package var totals: [String: Quantities] = [:]

        package init(readAt: Timestamp) { self.readAt = readAt }
    }

    /// The rows that a store must write.
    package struct Changes: Sendable {
        /// These replace what is stored…
        package var totals: [String: Quantities] = [:]
        package var days: [MeterDay] = []
        /// …and these are added to it.
        package var keys: [KeyDay] = []
    }

    /// Whether this round changes nothing but the time of its source, if `last` is stored.
    ///
    /// - Parameter times: when each source was read. One that falls silent takes its levels with it.
    package func repeats(_ last: MeterRound, readAt times: [String: Timestamp]) -> Bool {
        source == last.source && times[source] == last.at && last.at <= at && at.day == last.at.day
            && times.values.allSatisfy { !(last.at...at).contains($0.advanced(by: Self.silenceMax)) }
            && readings == last.readings
    }

    /// Nil if a later round has made this one obsolete, or if a log's first round is partial: the projects that it leaves
    /// out would later be billed for their whole past.
    ///
    /// - Parameter today: what is stored of the round's day
    package func changes(after sources: [String: Source], today: [MeterDay]) -> Changes? {
        let own = sources[source]
        if isPartial, own == nil { return nil }
        if !isPartial, let own, at < own.readAt, own.readAt < at.advanced(by: Self.silenceMax) { return nil }
        let others = sources.filter { $0.key != source && at < $0.value.readAt.advanced(by: Self.silenceMax) }.values
        let stored = Dictionary(uniqueKeysWithValues: today.map { ($0.project, $0) })
        var changes = Changes()
        for reading in readings {
            // A log that is read for the first time may have years behind it, after an upgrade or a restore.
            let isBeginning = own == nil && !reading.isNew
            func growth(of account: String, to totals: Quantities) -> Quantities {
                let last = own?.totals[account] ?? Quantities()
                let next = Quantities { $0.isLevel ? totals[$0] : max(totals[$0], last[$0]) }
                if next != last { changes.totals[account] = next }
                return Quantities { $0.isLevel || isBeginning ? 0 : next[$0] - last[$0] }
            }
            for (key, total) in reading.requestsOfKeys {
                let count = growth(of: "\(reading.project)/\(key)", to: Quantities { $0 == .requests ? total : 0 })[
                    .requests]
                if count > 0 {
                    changes.keys.append(KeyDay(project: reading.project, day: at.day, key: key, requests: count))
                }
            }
            let (grown, before) = (growth(of: reading.project, to: reading.totals), stored[reading.project])
            if reading.isDeleted, grown == Quantities() { continue }
            let quantities = Quantities { meter in
                guard meter.isLevel else { return (before?.quantities[meter] ?? 0) + grown[meter] }
                return others.reduce(reading.totals[meter]) { $0 + ($1.totals[reading.project]?[meter] ?? 0) }
            }
            let day = MeterDay(
                tenant: reading.tenant, day: at.day, project: reading.project, plan: reading.plan, quantities)
            if day != before { changes.days.append(day) }
        }
        return changes
    }
}
