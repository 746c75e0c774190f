package import Logging
import Synchronization

/// The faults that code has met while it ran, and that no check could find afterwards.
///
/// Whatever a person must fix is logged with `Logger.raise`. So the log, `laurel doctor` and the alerts have the same
/// words. Like the log, the list belongs to the process.
package enum RaisedFaults {
    fileprivate static let entries = Mutex<[String: (fault: Fault, end: ContinuousClock.Instant?)]>([:])
    fileprivate static let countMax = 200

    package static var current: [Fault] {
        let now = ContinuousClock.now
        return entries.withLock { entries in
            entries = entries.filter { $0.value.end ?? now >= now }
            return entries.sorted { $0.key < $1.key }.map(\.value.fault)
        }
    }

    package static func clear(_ subject: String) { entries.withLock { $0[subject] = nil } }
}

extension Logger {
    /// Logs a fault unless it is already raised, and reports it until it is cleared.
    ///
    /// - Parameters:
    ///   - subject: what has the fault, for `RaisedFaults.clear`. A subject has one fault at a time. By default, the
    ///     fault lasts until the node restarts
    ///   - lifetime: for a fault whose end goes unnoticed: how long it lasts after it was last raised
    package func raise(_ fault: Fault, of subject: String? = nil, for lifetime: Duration? = nil) {
        let (now, subject) = (ContinuousClock.now, subject ?? fault.message)
        let isKnown = RaisedFaults.entries.withLock { entries in
            let earlier = entries[subject]
            if earlier != nil || entries.count < RaisedFaults.countMax {
                entries[subject] = (fault, lifetime.map { now + $0 })
            }
            return earlier.map { $0.fault == fault && $0.end ?? now >= now } ?? false
        }
        if !isKnown { log(level: fault.isWarning ? .warning : .error, "\(fault.message) \(fault.advice)") }
    }
}
