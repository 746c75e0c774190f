import ControlPlane
import Leaderboards
import NIOCore
import NodeCalls
import ShardEngine
import ShardModel
import Tenancy

/// Asks the roster, without a task, whom the guest or login that sends a score stands for. An exchange reuses one.
///
/// Sendable because only its current holder accesses it: the connection's event loop, or the shard until `finish`.
final class AccountCheck: ShardWork, Deliverable, @unchecked Sendable {
    /// Set while the question is under way.
    private var request: (exchange: Exchange, caller: Caller, figures: RateFigures?)!
    private var roster = LeaderboardKey(directoryOf: "")
    private var state: AccountState?

    func start(for exchange: Exchange, _ caller: Caller, _ figures: RateFigures?) {
        roster = LeaderboardKey(directoryOf: caller.project.text)
        request = (exchange, caller, figures)
        guard let (shards, place) = exchange.shard(of: roster) else { return deliver() }
        shards.enqueue(self, at: place)
    }

    var project: String { roster.project }
    var cost: Int { 1 }
    var isChanging: Bool { false }
    var isForOwner: Bool { true }
    var looksAt: LeaderboardKey? { roster }

    func missing(in shard: Shard) -> [MissingPiece] {
        shard.missing(for: roster, BoardSelector(), now: request.exchange.gateway.clock.now())
    }

    func run(_ step: ShardStep, into record: inout RecordBuilder) {
        guard let id = request.caller.userName else { return }
        state =
            step.shard.accounts.hasAccount(id, in: project)
            ? step.shard.accounts.accountState(of: id, in: project) : AccountState(user: id)
    }

    func finish(_ result: Result<LogPosition, ServiceError>) {
        if case .failure = result { state = nil }
        let eventLoop = request.exchange.eventLoop
        if eventLoop.inEventLoop { deliver() } else { Courier.send(self, to: eventLoop) }
    }

    /// Without a player the general path asks again, and registers the login or reports the error.
    func deliver() {
        let (exchange, caller, figures) = request.take()!
        guard let state = state.take(), let player = exchange.gateway.gatekeeper.resolved(caller, by: state) else {
            return exchange.handOver(.judged(.admitted(caller, figures)))
        }
        exchange.proceed(as: player, figures)
    }
}
