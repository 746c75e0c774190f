import ControlPlane
import Leaderboards
import Testing

@testable import RedisFrontend

@Suite("Memory that tenants share")
struct SharedMemoryTests {
    @Test("Unsent messages beyond a project's share cost only its own subscribers, until they are freed")
    func backlogs() throws {
        let broker = Broker()
        // Each message is charged for this one array.
        let payload = [UInt8](repeating: 0, count: 16 << 20)
        var subscribers: [Subscriber] = []
        func publish(in project: String) throws -> Int {
            let (subscriber, channel) = (Subscriber(project: project, broker), [UInt8(subscribers.count)])
            subscribers.append(subscriber)
            _ = try subscriber.subscribe(to: [Topic(name: channel, isPattern: false)])
            return broker.deliver(Publication(project: project, channel: channel, payload: payload))
        }
        var counts = try (0..<9).map { _ in try publish(in: "p") }
        counts.append(try publish(in: "q"))
        #expect(subscribers[8].hasOverflowed)
        for subscriber in subscribers { subscriber.cancel() }
        counts.append(try publish(in: "p"))
        subscribers.last?.cancel()
        #expect(counts == [1, 1, 1, 1, 1, 1, 1, 1, 0, 1, 1])
    }

    @Test("An unread reply is charged, and disconnects only a tenant that has its share", arguments: ["p", "q"])
    func replies(heavy: String) async throws {
        let configuration = RedisConfiguration()
        let held = BufferReservation(of: TenantID(unchecked: heavy), in: configuration.transfers)
        held.resize(to: (256 << 20) - 1000)
        let echo = "ECHO " + String(repeating: "x", count: RedisConnection.unchargedByteCount)
        try await TestClient.connect(to: HandShards(), configuration) { client in
            try await client.jam()
            for isOpen in [true, heavy != "p"] {
                try await client.send(echo)
                _ = try await client.received()
                #expect(client.isOpen == isOpen)
                #expect(held.mayGrow != isOpen)
            }
        }
        #expect(held.mayGrow)
    }
}
