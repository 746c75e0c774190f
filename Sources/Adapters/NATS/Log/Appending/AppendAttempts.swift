internal import Leaderboards
internal import NIOCore
internal import ShardModel
internal import StoragePorts

/// Carries out the decisions of `AppendResolution` for one record: sends, waits and reads until there is a verdict.
///
/// Each attempt is a request of its own and keeps listening while later ones are made, so late replies count.
struct AppendAttempts {
    let record: EncodedRecord
    let request: Request
    let reader: LogReader

    /// How many attempts keep listening. Older ones are dropped, since newer ones find out the same. Bounded because
    /// all shards of a group share the request limit of one connection.
    private static let listeningMax = 8

    /// - Parameter mailbox: receives the replies, and `.abandon` when the log closes
    func run(expected: UInt64, mailbox: AppendMailbox) async -> AppendResolution.Verdict {
        var resolution = AppendResolution(expected: expected, regressionPatience: reader.options.regressionPatience)
        let replicas = reader.replicas
        var sent: [(connection: NATSConnection, id: RequestID)] = []
        defer { for (connection, id) in sent { connection.forget(id) } }
        var effects: [AppendResolution.Effect] = []
        var hasTold = false
        resolution.handle(.begin, at: .now, effects: &effects)
        while true {
            for effect in effects {
                switch effect {
                case .send(let attempt):
                    let shortcut = attempt == 1 ? replicas.toLeader : nil
                    sent.append(send(attempt, on: shortcut ?? replicas.main, mailbox))
                case .sendElsewhere(let attempt):
                    sent.append(send(attempt, on: await replicas.connection(attempt), mailbox))
                case .pause(let pause): mailbox.wake(after: duration(of: pause), on: replicas.main.eventLoop)
                case .read(let sequence):
                    let found = await reader.firstRecord(
                        of: record.shard, after: expected, through: sequence, mine: record.hash)
                    mailbox.post(.read(found))
                case .finish(let verdict): return verdict
                }
            }
            while sent.count > Self.listeningMax {
                let (connection, id) = sent.removeFirst()
                connection.forget(id)
            }
            effects = []
            let input = await mailbox.next()
            if case .reply(_, .unreadable(let reason)) = input, !hasTold {
                hasTold = true
                reader.notice(.unsettled(shard: record.shard.number, reason))
            }
            resolution.handle(input, at: .now, effects: &effects)
        }
    }

    private func send(
        _ attempt: Int, on connection: NATSConnection, _ mailbox: AppendMailbox
    ) -> (connection: NATSConnection, id: RequestID) {
        let id = connection.makeRequestID()
        connection.send(request, as: id) { [replicas = reader.replicas] event in
            switch event {
            case .end(let outcome):
                if case .reply = outcome {} else { replicas.noteFailure(of: connection) }
                mailbox.post(.reply(attempt: attempt, AppendReply(outcome)))
            case .late(let message): mailbox.post(.reply(attempt: attempt, AppendReply(message)))
            case .part: break
            }
        }
        return (connection, id)
    }

    private func duration(of pause: AppendResolution.Pause) -> Duration {
        let (low, high) = (reader.options.retryPause.lowerBound, reader.options.retryPause.upperBound)
        // Jitter, since many owners may wait for the same leader.
        let retry = low + (high - low) * Double.random(in: 0...1)
        return pause == .regression ? retry * 10 : retry
    }
}
