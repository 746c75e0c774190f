import AccessSupport
import Leaderboards
import NIOEmbedded
import Testing

@testable import HTTPGateway

/// `Tests/API/test_short_path.py` compares their responses with those of the general path.
@Suite struct ExchangeTests {
    @Test("A pool keeps a limited number of exchanges, and nothing of their requests")
    func pool() {
        let configuration = HTTPConfiguration()
        let gateway = GatewayResponder(
            configuration: configuration, service: FakeService(), gatekeeper: AccessPlace().gatekeeper)
        let pool = ExchangePool(
            PublicResponder(gateway: gateway, configuration: configuration), on: NIOAsyncTestingEventLoop())
        let (name, secret): (StaticString, StaticString) = ("x-api-key", "secret")
        let used = (0..<ExchangePool.idleCountMax + 10).map { _ in pool.take() }
        for exchange in used {
            exchange.request.addField(name: name.bytes, value: secret.bytes)
            exchange.request.appendBody(secret.bytes)
            pool.give(exchange)
        }
        let reused = used.map { _ in pool.take() }.filter { taken in used.contains { $0 === taken } }
        let keyCount = reused.count { $0.request[.apiKey] != nil }
        let bodyCount = reused.count { !$0.request.body.isEmpty }
        #expect(reused.count == ExchangePool.idleCountMax && keyCount == 0 && bodyCount == 0)
    }

    @Test("Keys that share a slot aren't confused")
    func collisions() {
        var boards = KnownBoards()
        let keys = (0..<2000).flatMap {
            [LeaderboardKey(project: "p\($0)", id: "a"), LeaderboardKey(project: "p", id: "a\($0)")]
        }
        let found = keys.map { boards.board($0).key }
        #expect(found == keys)
        let isKept = boards.board(keys[0]) === boards.board(keys[0])
        #expect(isKept)
    }
}
