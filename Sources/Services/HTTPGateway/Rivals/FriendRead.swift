import Leaderboards
import NIOCore
import NodeCalls
import ShardEngine
import ShardModel
import Tenancy

/// The short path of a ranking among friends: work for the player directory's shard, and then for the leaderboard's.
/// If another node has either, or anything fails, the general path starts again.
///
/// Sendable because the exchange's event loop leaves it alone while a shard has it.
final class FriendRead: ShardWork, Deliverable, @unchecked Sendable {
    private var exchange: Exchange!
    private var request: FriendRanking!
    /// That of the current step.
    private var key = LeaderboardKey(project: "", id: "")
    private var isListing = true
    private var hasFailed = false
    private var now = Timestamp(milliseconds: 0)
    private var position = LogPosition(0)
    private var companions = Companions()
    private var ranking = CompanionRanking()

    func start(for exchange: Exchange, _ caller: Caller) throws {
        let (user, query) = (exchange.read.user, exchange.read.query)
        guard !user.mayBeLogin || user == caller.userName, exchange.shard(of: exchange.key) != nil else {
            return exchange.handOverAdmitted()
        }
        request = try exchange.gateway.friendRanking(exchange.key, of: user, query, for: caller)
        (self.exchange, isListing, hasFailed) = (exchange, true, false)
        visit(request.companions.key)
    }

    private func visit(_ key: LeaderboardKey) {
        self.key = key
        guard let (shards, place) = exchange.shard(of: key) else { return end().handOverAdmitted() }
        shards.enqueue(self, at: place)
    }

    var project: String { key.project }
    var operation: String { String(decoding: GatewayResponder.friendRankingRoute.label, as: UTF8.self) }
    var cost: Int { isListing ? request.companions.cost : 1 + companions.count }
    var isChanging: Bool { false }
    var isForOwner: Bool { true }
    var looksAt: LeaderboardKey? { key }

    func missing(in shard: Shard) -> [MissingPiece] {
        now = max(SystemClock().now(), shard.time)
        return shard.missing(for: key, isListing ? BoardSelector() : request.board, now: now)
    }

    func run(_ step: ShardStep, into record: inout RecordBuilder) {
        do throws(Refusal) {
            if isListing {
                companions = try request.companions.answer(from: step.shard, at: now)
            } else {
                try ranking.fill(
                    with: companions, of: request.companions.user, key, request.board,
                    metadata: request.options.metadata, from: step.shard, now: now)
            }
        } catch {
            hasFailed = true
        }
    }

    func finish(_ result: Result<LogPosition, ServiceError>) {
        if case .success(let durable) = result { position = durable } else { hasFailed = true }
        if exchange.eventLoop.inEventLoop { deliver() } else { Courier.send(self, to: exchange.eventLoop) }
    }

    func deliver() {
        if hasFailed { return end().handOverAdmitted() }
        if isListing {
            isListing = false
            return visit(request.key)
        }
        ranking.addProfiles(of: companions, seenBy: request.viewer)
        let isOver = exchange.gateway.isOver(ranking.page)
        request.write(Positioned(ranking.page, at: position), isOver: isOver, to: &exchange.json)
        end().reply(isReplay: false)
    }

    /// Keeps the rows of a small page for the next request.
    private func end() -> Exchange {
        if request.options.metadata || companions.count > 128 { ranking = CompanionRanking() }
        (request, companions) = (nil, Companions())
        return exchange.take()!
    }
}
