private import Foundation
private import Synchronization

/// The UTC offset of a time zone at any time, and the conversion from local time to timestamps.
///
/// A local time is converted to *the first instant at which local clocks show it or later*. So a time that is skipped
/// when clocks change becomes the moment of the change, and a time that occurs twice becomes the earlier one. The
/// conversion also preserves order: later local times never become earlier timestamps.
///
/// The rules are the system's tzdata, which a program installs when it starts. Foundation decides which names are valid,
/// and has the rules of zones that the system lacks. So every node can compute the seasons of every stored definition.
package struct TimeZoneRules: Sendable {
    /// The name as given, such as `Europe/Oslo`. Aliases aren't replaced.
    package let id: String
    /// Nil for UTC. Foundation's value is immutable and thread-safe.
    private let zone: TimeZone?
    /// Nil if the system lacks the zone.
    private let transitions: ZoneTransitions?

    private static let installed = Mutex<[String: ZoneTransitions]>([:])

    /// Sets the rules of all values that are made from now on.
    package static func install(_ zones: [String: ZoneTransitions]) { installed.withLock { $0 = zones } }

    package static let utc = TimeZoneRules()

    private init() {
        id = "UTC"
        zone = nil
        transitions = nil
    }

    /// Nil unless `id` is `UTC` or an `Area/City` name of the IANA database, with exact spelling.
    ///
    /// Abbreviations and fixed offsets (`CET`, `EST`, `GMT+0200`) are refused, although Foundation supports some: they
    /// have no daylight saving time, which is rarely intended.
    package init?(id: String) {
        if id == "UTC" {
            self = .utc
            return
        }
        guard id.utf8.count <= Self.idByteCountMax, id.utf8.contains(UInt8(ascii: "/")),
            id.utf8.allSatisfy({ $0.isNameByte || "+/".utf8.contains($0) }),
            !id.hasPrefix("SystemV/"), id != "Etc/Unknown",
            let zone = TimeZone(identifier: id), zone.identifier == id
        else { return nil }
        self.id = id
        self.zone = zone
        transitions = Self.installed.withLock { $0[id] }
    }

    /// Longer than any existing name, to avoid look-ups of invalid texts.
    package static let idByteCountMax = 64
}

extension TimeZoneRules {
    /// UTC offset in seconds: 3600 in Oslo in winter, negative west of Greenwich.
    package func offsetSeconds(at instant: Timestamp) -> Int {
        guard let zone else { return 0 }
        // Offsets change at whole seconds. Rounding here keeps the conversion to Double exact.
        let second = flooredQuotient(instant.milliseconds, 1000)
        if let transitions { return transitions.offsetSeconds(at: second) }
        return zone.secondsFromGMT(for: Date(timeIntervalSince1970: Double(second)))
    }

    /// The local time at an instant.
    package func local(at instant: Timestamp) -> CivilTime {
        CivilTime(instant.shifted(bySeconds: offsetSeconds(at: instant)))
    }

    /// The first instant at which the local time is `local` or later.
    package func timestamp(ofLocal local: CivilTime) -> Timestamp {
        let reading = local.asUTC
        guard zone != nil else { return reading }
        // No offset exceeds 16 hours, so the result is less than a day away, and no time zone has ever had two changes
        // within that time.
        let before = reading.shifted(bySeconds: -86_400)
        let after = reading.shifted(bySeconds: 86_400)
        // The offset before a change comes first: if both match, it gives the earlier instant.
        for offset in [offsetSeconds(at: before), offsetSeconds(at: after)] {
            let candidate = reading.shifted(bySeconds: -offset)
            if offsetSeconds(at: candidate) == offset { return candidate }
        }
        return change(skipping: reading, between: before, and: after)
    }

    /// Finds the moment at which clocks skip a local time, by bisection.
    private func change(skipping reading: Timestamp, between before: Timestamp, and after: Timestamp) -> Timestamp {
        var early = flooredQuotient(before.milliseconds, 1000)
        var late = flooredQuotient(after.milliseconds, 1000)
        while late - early > 1 {
            let middle = early + (late - early) / 2
            let instant = Timestamp(seconds: middle)
            if instant.shifted(bySeconds: offsetSeconds(at: instant)) < reading {
                early = middle
            } else {
                late = middle
            }
        }
        return Timestamp(seconds: late)
    }
}

/// Time zones are equal if their names are.
extension TimeZoneRules: Hashable, CustomStringConvertible {
    package static func == (left: TimeZoneRules, right: TimeZoneRules) -> Bool { left.id == right.id }
    package func hash(into hasher: inout Hasher) { hasher.combine(id) }
    package var description: String { id }
}

extension Timestamp {
    fileprivate func shifted(bySeconds seconds: Int) -> Timestamp {
        Timestamp(milliseconds: milliseconds + Int64(seconds) * 1000)
    }
}
