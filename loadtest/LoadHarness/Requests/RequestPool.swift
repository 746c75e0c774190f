/// Requests that are prepared before the measurement. They are contiguous in memory, so a single call can send several.
package final class RequestPool {
    package let count: Int
    private let bytes: ByteBuilder
    private let offsets: UnsafeMutablePointer<Int>
    private let operations: UnsafeMutablePointer<UInt8>

    /// - Parameter operation: returns the operation of a request, by its number.
    package init<Writer: RequestWriter>(
        count: Int, writer: inout Writer, chooser: inout RequestChooser,
        operation: (Int, inout RequestChooser) -> Operation
    ) {
        self.count = count
        var builder = ByteBuilder(capacity: 1 << 16)
        offsets = .allocate(capacity: count + 1)
        operations = .allocate(capacity: count)
        for place in 0..<count {
            let operation = operation(place, &chooser)
            offsets[place] = builder.count
            operations[place] = operation.rawValue
            writer.write(operation, &chooser, into: &builder)
        }
        offsets[count] = builder.count
        bytes = builder
    }

    deinit {
        offsets.deallocate()
        operations.deallocate()
    }

    package func start(of place: Int) -> UnsafePointer<UInt8> { UnsafePointer(bytes.start + offsets[place]) }

    package func byteCount(of place: Int, _ following: Int = 1) -> Int { offsets[place + following] - offsets[place] }

    package func operation(of place: Int) -> UInt8 { operations[place] }
}

extension RequestPool {
    /// The usual number of requests. They are sent repeatedly.
    package static let countUsual = 1 << 20
    /// A pool has fewer requests if they are large, to stay below about half a gigabyte.
    private static let bytesUsual = 512 << 20

    /// The limit of `LoadRun.distinctCount`, at which the pools take a few gigabytes.
    package static func distinctCountMax(_ scenario: Scenario) -> Int {
        let scores = scenario.operations.reduce(1) { max($0, $1.scoreCount(scenario)) }
        return 20_000_000 / scores / (1 + scenario.spikes.count { $0.mix != nil })
    }

    package static func count(_ scenario: Scenario, _ mix: Mix) -> Int {
        // Members that are added in order must not repeat before the last one.
        if mix.operations == [.enter] { return max(scenario.members * scenario.boardCount, scenario.pipeline) }
        let scores = mix.operations.map { $0.scoreCount(scenario) }.max() ?? 1
        let most = min(countUsual, bytesUsual / (64 * max(scores, 1) + 256))
        return max(min(most, scenario.requestsMax), scenario.pipeline * 4)
    }
}
