import Leaderboards
import ShardModel

/// Pages and indexes of request keys on their way to the store. Each is written once.
///
/// They stay in memory until `Shard.complete` is called, so a failed write needs no cleanup.
package struct RequestWrites {
    fileprivate var pages: [(owner: ProjectRequests, number: Int, serial: UInt64, page: RequestPage)] = []
    fileprivate var indexes: [(owner: ProjectRequests, serial: UInt64, index: RequestIndex)] = []
    private var takenCount = 0

    package mutating func next() -> EncodedPiece? {
        guard takenCount < pages.count + indexes.count else { return nil }
        defer { takenCount += 1 }
        if takenCount < pages.count {
            return (StoredPiece(requests: pages[takenCount].serial), pages[takenCount].page.encoded)
        }
        let (_, serial, index) = indexes[takenCount - pages.count]
        return (StoredPiece(requests: serial), index.encoded)
    }
}

extension IdempotencyKeys {
    /// The memory of sealed pages that aren't stored yet.
    package var unstoredRequestBytes: Int { archive.projects.values.reduce(0) { $0 + $1.unstoredBytes } }

    /// The sealed pages that aren't stored yet. If no checkpoint comes to list them, recovery removes them.
    ///
    /// Precondition: no checkpoint is in progress.
    package func beginRequestWrites(withIndexes: Bool = false) -> RequestWrites {
        func assign(_ serial: inout UInt64) -> UInt64 {
            if serial == 0 { serial = takeSerial(&shard.checkpoints.nextSerial) }
            return serial
        }
        var writes = RequestWrites()
        for (_, owner) in archive.sorted {
            for (number, page) in owner.unstored.sorted(by: { $0.key < $1.key }) {
                writes.pages.append((owner, number, assign(&owner.pages[number - owner.firstPage].serial), page))
            }
            for (place, run) in owner.runs.enumerated() where withIndexes && !run.isStored {
                if let index = run.index { writes.indexes.append((owner, assign(&owner.runs[place].serial), index)) }
            }
        }
        return writes
    }

    /// Call this when all pieces are durable.
    package func complete(_ writes: RequestWrites) {
        for (owner, number, _, _) in writes.pages {
            owner.unstored[number] = nil
            // Releases the dictionary's capacity.
            if owner.unstored.isEmpty { owner.unstored = [:] }
        }
        for (owner, serial, _) in writes.indexes {
            if let place = owner.runs.firstIndex(where: { $0.serial == serial }) { owner.runs[place].isStored = true }
        }
    }
}

extension LeaderboardLoader {
    /// Reads a shard's stored pages and indexes of request keys, and checks that each key can be found. Blocks.
    package func verifyRequests(of shard: Shard) throws(LoadError) {
        for (project, archived) in shard.idempotencyKeys.archive.sorted {
            for run in archived.runs {
                let index = if let index = run.index { index } else { try requestIndex(run.serial) }
                for number in run.pages where number >= archived.firstPage && archived.unstored[number] == nil {
                    for hash in try requestPage(archived.pages[number - archived.firstPage]).hashes {
                        var isFound = false
                        index.forEach(near: hash) { if $0 == (hash, number - run.pages.lowerBound) { isFound = true } }
                        guard isFound else { throw .contentDiffers("index of the idempotency keys of \(project)") }
                    }
                }
            }
        }
    }

    func requestPage(_ sealed: ProjectRequests.SealedPage) throws(LoadError) -> RequestPage {
        try decode(.entryChunk, sealed.serial) { bytes throws(ByteReader.Problem) in
            guard RequestPage.checksum(of: bytes) == sealed.checksum else { throw .invalid("checksum of a page") }
            var reader = ByteReader(bytes)
            return try RequestPage(from: &reader)
        }
    }

    func requestIndex(_ serial: UInt64) throws(LoadError) -> RequestIndex {
        try decode(.entryChunk, serial) { bytes throws(ByteReader.Problem) in
            var reader = ByteReader(bytes)
            return try RequestIndex(from: &reader)
        }
    }
}

extension RequestWrites: PieceWrites {
    func complete(in shard: Shard) { shard.idempotencyKeys.complete(self) }
}
