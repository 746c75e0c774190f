/// A look-up of a value that is about to happen. Valid while its shard exists.
///
/// A look-up follows a chain of references, and most of them miss the cache. Several look-ups take each step together,
/// so that their misses overlap. This changes nothing, and is merely useless if the shard last used another value
/// store.
package struct ValueLookahead {
    private let shard: Unmanaged<Shard>
    private var store: Unmanaged<Leaderboard>?
    private var members: Unmanaged<Members>?
    private var probe: Notes.Probe

    /// About as many misses as a core can have under way.
    package static var groupSize: Int { 16 }

    /// - Parameter scanPlace: that of the value's key
    package init(scanPlace: UInt64, in shard: Unmanaged<Shard>) {
        self.shard = shard
        probe = Notes.Probe(lead: ValueNote.lead(ofHeadAt: scanPlace))
        Prefetch.bytes(at: shard.toOpaque(), count: 128)
    }

    /// For look-ups in any shards of the current thread.
    package static func fetch(_ indices: Range<Int>, _ lookahead: (Int) -> ValueLookahead?) {
        withUnsafeTemporaryAllocation(of: ValueLookahead.self, capacity: indices.count) { group in
            var count = 0
            for index in indices {
                guard let next = lookahead(index) else { continue }
                group[count] = next
                count += 1
            }
            fetch(UnsafeMutableBufferPointer(rebasing: group[..<count]))
        }
    }

    private static func fetch(_ group: UnsafeMutableBufferPointer<ValueLookahead>) {
        for one in group { one.shard._withUnsafeGuaranteedRef { $0.values.prefetchForValues() } }
        for index in group.indices {
            group[index].store = group[index].shard._withUnsafeGuaranteedRef {
                $0.states.values.lastStore.map(Unmanaged.passUnretained)
            }
            if let store = group[index].store { Prefetch.bytes(at: store.toOpaque(), count: 320) }
        }
        for index in group.indices {
            group[index].members = group[index].store?._withUnsafeGuaranteedRef {
                $0.isResting ? nil : .passUnretained($0.members)
            }
            group[index].members?._withUnsafeGuaranteedRef { members in
                Prefetch.object(ObjectIdentifier(members))
                Prefetch.property(&members.notes)
            }
        }
        for step in Notes.Probe.Step.allCases {
            for index in group.indices {
                group[index].members?._withUnsafeGuaranteedRef { $0.notes.advance(&group[index].probe, to: step) }?
                    .fetch()
            }
        }
    }
}

extension OpenValueStore {
    /// As `ValueLookahead`, for up to a group of look-ups in this value store.
    package func prefetch(count: Int, scanPlace: (Int) -> UInt64) {
        let notes = members.notes
        withUnsafeTemporaryAllocation(of: Notes.Probe.self, capacity: count) { probes in
            for index in 0..<count { probes[index] = Notes.Probe(lead: ValueNote.lead(ofHeadAt: scanPlace(index))) }
            for step in Notes.Probe.Step.allCases where step != .books {
                for index in 0..<count { notes.advance(&probes[index], to: step)?.fetch() }
            }
        }
    }
}

extension RedisValues {
    @inline(__always)
    fileprivate func prefetchForValues() {
        Prefetch.property(&shard.states.values.lastStore)
        Prefetch.property(&shard.time)
        Prefetch.property(&shard.holds)
        Prefetch.property(&shard.bookkeeping.storedCount)
    }
}
