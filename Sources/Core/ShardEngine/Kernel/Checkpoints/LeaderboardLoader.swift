internal import Leaderboards
package import RankTrees
package import ShardModel

/// Loads a leaderboard from a checkpoint, independently of any shard, so that large ones can be loaded on other threads
/// while the shard continues.
package struct LeaderboardLoader: Sendable {
    /// Calls the closure with a piece's bytes. Throws `.missing` or `.unreadable` if it can't.
    package typealias Reader =
        @Sendable (StoredPiece, (UnsafeRawBufferPointer) throws(LoadError) -> Void) throws(LoadError) -> Void
    /// Runs work on another thread, after any previous work there. The returned closure waits for its end.
    package typealias Helper = @Sendable (_ work: @escaping @Sendable () -> Void) -> () -> Void

    private let limits: RankForest.Limits
    private let read: Reader
    private let beside: Helper

    package init(
        limits: RankForest.Limits = .full, reading read: @escaping Reader,
        beside: @escaping Helper = { work in
            work()
            return {}
        }
    ) {
        self.limits = limits
        self.read = read
        self.beside = beside
    }

    /// Loads a leaderboard with its all-time board and open seasons, and checks the content hash of every board.
    ///
    /// Loading names and entries takes about the same time, and both are independent except for the final check, which
    /// needs the names' hashes.
    package func load(_ stored: StoredLeaderboard) throws(LoadError) -> LoadedLeaderboard {
        let manifest = try manifest(of: stored)
        let leaderboard = Leaderboard(
            number: manifest.number, key: manifest.key, seed: manifest.seed, definition: manifest.definition,
            createdAt: manifest.createdAt, updatedAt: manifest.updatedAt, limits: limits)
        for (dimension, names) in manifest.values.enumerated() {
            leaderboard.members.restoreValueNames(names, dimension: dimension)
        }
        leaderboard.members.countsValues = manifest.countsValues
        // Notes have the order of boards that differ from the definition.
        try readNotes(of: leaderboard, manifest)
        Components.didLoadNotes(of: leaderboard)
        var restorations = [BoardRestoration(leaderboard.allTime, manifest.allTime, members: manifest.memberSlots)]
        var slots = manifest.seasons.map(\.slot)
        for (index, season) in manifest.seasons.enumerated() where !season.isClosed {
            let board = leaderboard.emptyBoard(for: slots[index])
            slots[index].board = board
            restorations.append(BoardRestoration(board, season.board, members: manifest.memberSlots))
        }
        let names = MembersRestoration(leaderboard.members, manifest)
        let awaitNames = beside { names.read(with: self) }
        let awaitIndex = beside { names.makeIndex() }
        // Always waits, because two threads must not access the members.
        defer { awaitIndex() }
        let entriesProblem = Result { () throws(LoadError) in
            for restoration in restorations { try restoration.read(with: self) }
        }
        awaitNames()
        try names.problem.get()
        try entriesProblem.get()
        for restoration in restorations { _ = try restoration.check(names.hashes) }
        leaderboard.restore(slots, isOrderedByTime: manifest.isOrderedByTime)
        leaderboard.members.restoreWithdrawn(manifest.withdrawn)
        leaderboard.members.restoreMarks(manifest.marks)
        if !manifest.marks.isEmpty {
            for restoration in restorations { leaderboard.hideMarked(in: restoration.board) }
        }
        leaderboard.deadline = manifest.deadline
        guard leaderboard.members.notes.content == manifest.noteContent else { throw .contentDiffers("notes") }
        leaderboard.findNextExpiry()
        try Components.didLoad(leaderboard, from: manifest)
        try restoreSize(of: leaderboard, stored.size)
        leaderboard.stored = manifest.pieces(serial: stored.manifest)
        leaderboard.isClean = true
        return LoadedLeaderboard(leaderboard: leaderboard, manifest: stored.manifest)
    }

    private func readNotes(of leaderboard: Leaderboard, _ manifest: LeaderboardManifest) throws(LoadError) {
        for serial in manifest.noteChunks {
            try decode(.entryChunk, serial) { page throws(ByteReader.Problem) in
                if let problem = NotePage.problem(in: page, holdsValues: leaderboard.kind.holdsValues) { throw problem }
                leaderboard.members.notes.restore(Array(page), serial: serial)
            }
        }
    }

    /// Sets the size of a leaderboard. Measures it only if it was never counted, because that takes as long as
    /// everything else.
    private func restoreSize(of leaderboard: Leaderboard, _ stored: LeaderboardSize) throws(LoadError) {
        leaderboard.members.size = stored.isExact ? stored.gross : leaderboard.measureSize()
        guard leaderboard.members.size.entries == leaderboard.countedRows else {
            throw .contentDiffers("count of entries")
        }
    }

    /// Estimates the size of a stored leaderboard that was never counted. Reads only its manifest.
    package func estimatedSize(of stored: StoredLeaderboard) throws(LoadError) -> LeaderboardSize {
        try manifest(of: stored).estimatedSize
    }

    /// The pieces of a stored leaderboard. Reads only its manifest.
    package func pieces(of stored: StoredLeaderboard) throws(LoadError) -> StoredPieces {
        try manifest(of: stored).pieces(serial: stored.manifest)
    }

    func sealedBoard(of slot: Leaderboard.SeasonSlot, in leaderboard: Leaderboard) throws(LoadError) -> Board {
        let season = SealedSeason(leaderboard: leaderboard, slot: slot)
        try read(season)
        _ = try season.check()
        return season.restoration.board
    }

    /// Reads the board of a sealed season, which must be checked afterwards. Blocks.
    package func read(_ season: SealedSeason) throws(LoadError) { try season.restoration.read(with: self) }

    package func bytes(of piece: StoredPiece) throws(LoadError) -> [UInt8] {
        try decode(piece.kind, piece.serial) { Array($0) }
    }

    /// The bytes are valid only during `body`.
    func decode<Value>(
        _ kind: StoredPiece.Kind, _ serial: UInt64, _ body: (UnsafeRawBufferPointer) throws(ByteReader.Problem) -> Value
    ) throws(LoadError) -> Value {
        let piece = StoredPiece(kind: kind, serial: serial)
        var value: Value?
        try read(piece) { bytes throws(LoadError) in
            do throws(ByteReader.Problem) { value = try body(bytes) } catch { throw .malformed(piece, error) }
        }
        guard let value else { throw .missing(piece) }
        return value
    }

    func manifest(of stored: StoredLeaderboard) throws(LoadError) -> LeaderboardManifest {
        let result = try decode(.leaderboardManifest, stored.manifest, LeaderboardManifest.init(_:))
        guard result.number == stored.number, result.key == stored.key, result.deadline == stored.deadline else {
            let piece = StoredPiece(kind: .leaderboardManifest, serial: stored.manifest)
            throw .malformed(piece, .invalid("manifest of another leaderboard"))
        }
        return result
    }
}

extension LeaderboardManifest {
    func pieces(serial: UInt64) -> StoredPieces {
        StoredPieces(manifest: serial, memberChunks: memberChunks, entryChunks: entryChunks, attachments: attachments)
    }
}

extension LeaderboardManifest.StoredSeason {
    fileprivate var slot: Leaderboard.SeasonSlot {
        guard isClosed else { return Leaderboard.SeasonSlot(window: window, season: season, closesAt: closesAt) }
        let sum = closing ?? board.sum
        return Leaderboard.SeasonSlot(
            window: window, season: season, closesAt: closesAt, isClosed: true, entryCount: sum.entryCount,
            content: sum.content, chunks: board.chunks, stored: closing == nil ? nil : board.sum)
    }
}

/// Restores the members of a leaderboard from a checkpoint.
///
/// Sendable because its steps run one after the other, and `hashes` is only read during the second one.
private final class MembersRestoration: @unchecked Sendable {
    private let members: Members
    private let manifest: LeaderboardManifest
    private(set) var hashes: RestoredHashes
    private(set) var problem: Result<Void, LoadError> = .success(())

    init(_ members: Members, _ manifest: LeaderboardManifest) {
        self.members = members
        self.manifest = manifest
        hashes = RestoredHashes(slotCapacity: manifest.memberSlots)
    }

    func read(with loader: LeaderboardLoader) {
        problem = Result { () throws(LoadError) in
            for (chunk, serial) in manifest.memberChunks.enumerated() {
                try loader.decode(.memberChunk, serial) { bytes throws(ByteReader.Problem) in
                    try MemberChunk.restore(bytes, chunk: chunk, to: members, hashes: &hashes)
                }
            }
        }
    }

    func makeIndex() {
        if case .success = problem { members.table.finishRestore(hashes: hashes) }
    }
}

/// A leaderboard that was loaded but isn't part of its shard yet.
///
/// Sendable because only the receiver has access to it.
package struct LoadedLeaderboard: @unchecked Sendable {
    let leaderboard: Leaderboard
    let manifest: UInt64
}

/// Why a checkpoint can't be used.
package enum LoadError: Error, Hashable, Sendable {
    case missing(StoredPiece)
    case unreadable(StoredPiece, String)
    case malformed(StoredPiece, ByteReader.Problem)
    /// The entries differ from those at the time of the checkpoint.
    case contentDiffers(String)
}
