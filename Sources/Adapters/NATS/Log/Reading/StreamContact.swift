internal import Synchronization

/// What the latest requests for a stream's state have shown.
final class StreamContact: Sendable {
    private struct State {
        var isSilent = false
        /// The first and the last time that the servers denied having the stream.
        var absence: ClosedRange<ContinuousClock.Instant>?
    }

    private let state = Mutex(State())

    /// Servers that are starting may not know their streams yet.
    private static let absenceMax = Duration.seconds(2)

    /// Whether the last request went unanswered, as it does during an election.
    var isSilent: Bool { state.withLock(\.isSilent) }

    var isMissing: Bool {
        state.withLock(\.absence).map { $0.upperBound - $0.lowerBound >= Self.absenceMax } ?? false
    }

    /// - Parameter info: nil without a reply
    func note(_ info: JetStreamAPI.StreamInfo?) {
        state.withLock { state in
            state.isSilent = info == nil
            if info?.state != nil { state.absence = nil }
            guard info?.error?.err_code == JetStreamAPI.Problem.streamNotFound else { return }
            let now = ContinuousClock.now
            state.absence = (state.absence?.lowerBound ?? now)...now
        }
    }
}

extension StreamLog {
    /// Whether the servers respond, but no longer have the stream.
    package var isMissing: Bool { reader.contact.isMissing }
}
