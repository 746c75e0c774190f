import AsyncIO
import Testing

@Suite("Concurrent maps", .timeLimit(.minutes(20)))
struct ConcurrentMapTests {
    private struct Odd: Error, Equatable {}

    @Test("Values keep the order of the elements, although each task waits for the next one")
    func order() async {
        let gates = (0...20).map { _ in AsyncStream<Void>.makeStream() }
        gates[20].continuation.finish()
        let values = await (0..<20).concurrentMap { index in
            for await _ in gates[index + 1].stream {}
            gates[index].continuation.finish()
            return String(index)
        }
        #expect(values == (0..<20).map { String($0) })
    }

    @Test("Nil is a value like any other")
    func optionals() async {
        let numbers = await ["1", "x", "3"].concurrentMap { Int($0) }
        #expect(numbers == [1, nil, 3])
    }

    @Test("The first error cancels the other tasks")
    func cancellation() async {
        let gate = AsyncStream<Void>.makeStream()
        await #expect(throws: Odd()) {
            _ = try await [0, 1].concurrentMap { number in
                if number == 1 { throw Odd() }
                for await _ in gate.stream {}
                return number
            }
        }
    }

    @Test("Results keep each error in the place of its element")
    func results() async {
        let results = await [0, 1, 2].concurrentResults { number throws(Odd) in
            if number == 1 { throw Odd() }
            return number
        }
        #expect(results == [.success(0), .failure(Odd()), .success(2)])
    }
}
