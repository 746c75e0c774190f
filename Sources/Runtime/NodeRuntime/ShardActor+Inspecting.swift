internal import NIOCore
internal import Telemetry

extension [ShardActor] {
    /// Calls `body` on each shard, and returns the results in the order of the shards.
    ///
    /// Awaiting each shard wakes two threads, which costs far more than a short question. This asks all shards of an
    /// event loop in one hop.
    func inspect<Value: Sendable>(_ body: @Sendable (isolated ShardActor) -> Value) async -> [Value] {
        var groups: [(loop: ObjectIdentifier, places: [Int])] = []
        for place in indices {
            let loop = ObjectIdentifier(self[place].eventLoop)
            if let group = groups.firstIndex(where: { $0.loop == loop }) {
                groups[group].places.append(place)
            } else {
                groups.append((loop, [place]))
            }
        }
        var values = [Value?](repeating: nil, count: count)
        for group in groups {
            var rest = group.places[...]
            while let first = rest.first {
                let found = await self[first].inspect(rest, of: self, body)
                for value in found { values[rest.removeFirst()] = .some(value) }
            }
        }
        return values.map { $0! }
    }

    func matching(_ condition: @Sendable (isolated ShardActor) -> Bool) async -> [ShardActor] {
        let matches = await inspect(condition)
        return indices.filter { matches[$0] }.map { self[$0] }
    }
}

extension ShardActor {
    /// Stops after a millisecond, so that requests get their turn. Precondition: the shards are on this event loop.
    fileprivate func inspect<Value: Sendable>(
        _ places: ArraySlice<Int>, of shards: [ShardActor], _ body: @Sendable (isolated ShardActor) -> Value
    ) -> [Value] {
        let deadline = NIODeadline.now() + .milliseconds(1)
        let timer = OperationTimer()
        defer { timer.end("housekeeping") }
        var values: [Value] = []
        values.reserveCapacity(places.count)
        for place in places {
            values.append(shards[place].assumeIsolated { body($0) })
            if .now() >= deadline { break }
        }
        return values
    }
}
