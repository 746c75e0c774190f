internal import Synchronization

/// Tells followers that a quiet log has new records, so that they need not poll it often.
///
/// The signal is an empty message outside the stream. Followers don't subscribe to the records' own subjects, because an
/// append to a stream without a leader would then time out instead of failing at once.
///
/// Invariant: each acknowledged append sends a signal, or is less than `spacing` after one that did. A follower that has
/// seen that record is still polling.
final class AppendSignal: Sendable {
    private static let spacing = Duration.milliseconds(250)
    /// A follower waits for the signal after this time without records.
    static let quietTime = spacing * 2

    private let sentAt = Mutex<ContinuousClock.Instant?>(nil)

    func send(for group: LogGroup, on connection: NATSConnection) {
        let now = ContinuousClock.now
        let isDue = sentAt.withLock { sentAt in
            if let sentAt, now < sentAt + Self.spacing { return false }
            sentAt = now
            return true
        }
        guard isDue else { return }
        connection.send(Request(subject: group.signalSubject, replies: .none), as: connection.makeRequestID()) { _ in }
    }
}

extension LogReader {
    /// Returns when there may be a record from `sequence` on, or with the reason why a replica didn't answer.
    func waitForRecords(from sequence: UInt64, subject: String, choice: Int) async -> Trouble? {
        let signals = replicas.main.subscribe(group.signalSubject)
        return await withTaskGroup(of: Trouble?.self) { tasks in
            tasks.addTask {
                for await _ in signals { break }
                return nil
            }
            tasks.addTask {
                // The first poll finds records whose signal came before the subscription.
                var pause = options.pollInterval
                while (try? await Task.sleep(for: pause)) != nil {
                    do throws(Trouble) {
                        if try await !batch(from: sequence, subject: subject, count: 1, choice: choice).isEmpty {
                            break
                        }
                    } catch { return error }
                    pause = options.quietPollInterval
                }
                return nil
            }
            defer { tasks.cancelAll() }
            return await tasks.next() ?? nil
        }
    }
}
