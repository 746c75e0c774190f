import Testing

@testable import HTTPGateway

@Suite("A sender's limit on requests in flight")
struct ConcurrencyLimitTests {
    @Test("At twice the capacity the queue stays short and the server busy, and refusals end with the overload")
    func overload() {
        var server = Server()
        server.run(seconds: 2, rate: 4)
        let during = server.run(seconds: 3, rate: 4)
        #expect(during.served >= 5700 && during.longest < 150)
        #expect(server.run(seconds: 3, rate: 1).refused == 0 && !server.limit.isLimited)
    }

    @Test("A flood of lists is refused from its start, and leaves nothing counted")
    func lists() {
        var server = Server(byteCount: 5000)
        let start = server.run(seconds: 1, rate: 8)
        #expect(start.served >= 1950 && start.longest < 150)
        server.run(seconds: 3, rate: 0)
        (server.byteCount, server.capacity) = (100, 0)
        #expect(server.run(seconds: 1, rate: 1).refused == 0)
    }

    @Test("The queue that a stall leaves behind is served")
    func stall() {
        var server = Server()
        server.run(seconds: 1, rate: 1)
        server.capacity = 0
        #expect(server.run(seconds: 3, rate: 1).refused == 0)
        server.capacity = 2
        #expect(server.run(seconds: 4, rate: 1).refused == 0)
    }

    @Test("A few hundred connections are never refused, however slow the server", arguments: [0, 1])
    func connections(excess: Int) {
        var server = Server(capacity: 1, connectionCount: ConcurrencyLimit.freeCount + excess, byteCount: 1 << 16)
        #expect((server.run(seconds: 3, rate: 10).refused > 0) == (excess > 0))
    }

    @Test("Distance isn't a queue")
    func distance() {
        var server = Server(delay: 400)
        #expect(server.run(seconds: 4, rate: 1).refused == 0)
    }

    @Test("A limit that doesn't lower the latency is lifted, and stays so")
    func slowerDisk() {
        var server = Server()
        server.run(seconds: 1, rate: 1)
        server.delay = 300
        server.run(seconds: 3, rate: 1)
        #expect(server.run(seconds: 5, rate: 1).refused == 0 && !server.limit.isLimited)
    }
}

/// Serves requests in order. Times are in milliseconds, and rates per millisecond.
private struct Server {
    var capacity = 2
    var delay = 5
    var connectionCount = Int.max
    var byteCount = 100
    var limit = ConcurrencyLimit(at: 0)
    var starts: ArraySlice<Int> = []
    var now = 0

    @discardableResult
    mutating func run(seconds: Int, rate: Int) -> (served: Int, refused: Int, longest: Int) {
        var (served, refused, longest) = (0, 0, 0)
        for _ in 0..<seconds * 1000 {
            now += 1
            for _ in 0..<capacity where (starts.first ?? now) + delay <= now {
                let latency = now - starts.removeFirst()
                limit.end(byteCount: byteCount, after: Double(latency) / 1000, at: Double(now) / 1000)
                (served, longest) = (served + 1, max(longest, latency))
            }
            for _ in 0..<rate where starts.count < connectionCount {
                let isAdmitted = limit.admit(byteCount: byteCount, at: Double(now) / 1000)
                if isAdmitted { starts.append(now) } else { refused += 1 }
            }
        }
        return (served, refused, longest)
    }
}
