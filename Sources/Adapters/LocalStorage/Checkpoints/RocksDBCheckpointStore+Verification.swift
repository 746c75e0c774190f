import Leaderboards
package import StoragePorts

extension RocksDBCheckpointStore {
    /// The result of checking the whole store.
    package struct Verification: Sendable {
        /// A damaged piece or part of the store.
        package struct Problem: Hashable, Sendable {
            /// Nil if the piece isn't known.
            package let piece: CheckpointKey?
            package let description: String
        }

        /// Limit for the list of problems. More are only counted.
        package static let problemsMax = 1000

        /// Number of intact pieces.
        package fileprivate(set) var pieceCount = 0
        /// Total size of the intact pieces, without envelopes.
        package fileprivate(set) var byteCount: UInt64 = 0
        package fileprivate(set) var problems: [Problem] = []
        package fileprivate(set) var problemCount = 0

        fileprivate mutating func add(_ piece: CheckpointKey?, _ description: String) {
            problemCount += 1
            if problems.count < Self.problemsMax { problems.append(Problem(piece: piece, description: description)) }
        }
    }

    /// Reads every piece and reports damaged, missing and unlisted ones.
    ///
    /// Can run at the same time as readers and commits; new commits may or may not be checked. Throws only if the store
    /// is closed or can't be opened.
    package func verify() throws(CheckpointStoreError) -> Verification {
        var found = Verification()
        var next: ShardID? = ShardID(0)
        while let start = next, let shard = try firstShard(from: start, &found) {
            try verify(shard, &found)
            next = shard.number == .max ? nil : ShardID(shard.number + 1)
        }
        return found
    }

    private func firstShard(
        from start: ShardID, _ found: inout Verification
    ) throws(CheckpointStoreError) -> ShardID? {
        try reading { database in
            do throws(CheckpointStoreError) {
                guard let key = try database.keys(.listing, from: KeyLayout.prefix(start)).key() else { return nil }
                if KeyLayout(decoding: key) == nil { found.add(nil, "a key has an unknown layout: \(key)") }
                return key.count >= 3 ? ShardID(UInt16(bigEndianBytes: key[1..<3])) : nil
            } catch {
                found.add(nil, "from shard \(start) on: \(error)")
                return start
            }
        }
    }

    /// Checks the stored pieces first, then listed ones that weren't among them.
    private func verify(_ shard: ShardID, _ found: inout Verification) throws(CheckpointStoreError) {
        let problemCount = found.problemCount
        var seen: Set<CheckpointKey> = []
        var obstacle: CheckpointStoreError?
        var next: [UInt8]? = KeyLayout.prefix(shard, .piece)
        while let start = next {
            next = try reading { database in
                do throws(CheckpointStoreError) {
                    return try verifyPieces(from: start, in: database, &seen, &found)
                } catch {
                    obstacle = error
                    return nil
                }
            }
        }
        for piece in try listedPieces(shard, &found) where !seen.contains(piece) {
            try reading { database in verifyAlone(piece, in: database, &found) }
        }
        if let obstacle, found.problemCount == problemCount { found.add(nil, "shard \(shard): \(obstacle)") }
    }

    /// Checks the next few pieces of a shard. Only a few, since commits can't finish in the meantime. Returns where to
    /// continue, or nil at the end of the shard.
    private func verifyPieces(
        from start: [UInt8], in database: Database, _ seen: inout Set<CheckpointKey>, _ found: inout Verification
    ) throws(CheckpointStoreError) -> [UInt8]? {
        let keys = database.keys(.pieces, from: start)
        for _ in 0..<64 {
            guard let key = try keys.key(), key.starts(with: start.prefix(4)) else { return nil }
            if let piece = CheckpointKey(decodingPieceKey: key) {
                seen.insert(piece)
                unsafe keys.withValue { unsafe verify($0, of: piece, in: database, &found) }
            } else {
                found.add(nil, "a key of no known layout: \(key)")
            }
            keys.next()
        }
        return try keys.key().flatMap { $0.starts(with: start.prefix(4)) ? $0 : nil }
    }

    private func listedPieces(
        _ shard: ShardID, _ found: inout Verification
    ) throws(CheckpointStoreError) -> [CheckpointKey] {
        try reading { database in
            var pieces: [CheckpointKey] = []
            do throws(CheckpointStoreError) {
                let keys = database.keys(.listing, from: KeyLayout.prefix(shard, .listing))
                while let key = try keys.key(), let piece = PieceListingKey(decoding: key)?.piece, piece.shard == shard
                {
                    pieces.append(piece)
                    keys.next()
                }
            } catch {
                found.add(nil, "the listing of shard \(shard): \(error)")
            }
            return pieces
        }
    }

    private func verifyAlone(_ piece: CheckpointKey, in database: Database, _ found: inout Verification) {
        do throws(CheckpointStoreError) {
            let verified: Void? = try unsafe database.withValue(piece.encodedPieceKey, .pieces) {
                unsafe verify($0, of: piece, in: database, &found)
            }
            if verified == nil,
                try unsafe database.withValue(PieceListingKey(piece).encoded, .listing, { $0.count }) != nil
            {
                found.add(piece, "is missing")
            }
        } catch {
            found.add(piece, "\(error)")
        }
    }

    private func verify(
        _ stored: UnsafeRawBufferPointer, of piece: CheckpointKey, in database: Database, _ found: inout Verification
    ) {
        do throws(CheckpointStoreError) {
            let bytes = try unsafe Envelope.open(stored, key: piece.encodedPieceKey)
            guard let listing = try database.listing(of: piece) else { return found.add(piece, "is not listed") }
            let actual = unsafe PieceListing(
                byteCount: UInt32(bytes.count), checksum: Envelope.checksum(in: stored))
            guard listing == actual else { return found.add(piece, "doesn't match the listing") }
            found.pieceCount += 1
            found.byteCount += UInt64(bytes.count)
        } catch {
            found.add(piece, "\(error)")
        }
    }
}

extension Database {
    /// The listing's entry for a piece.
    func listing(of piece: CheckpointKey) throws(CheckpointStoreError) -> PieceListing? {
        guard let bytes = try smallValue(PieceListingKey(piece).encoded) else { return nil }
        if let listing = PieceListing(decoding: bytes) { return listing }
        throw .corrupted("a listing has \(bytes.count) bytes")
    }
}
