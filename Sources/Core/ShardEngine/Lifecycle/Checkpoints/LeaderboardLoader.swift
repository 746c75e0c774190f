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
        // Notes have the order of boards that differ from the definition.
        try readNotes(of: leaderboard, manifest)
        leaderboard.restoreDraft()
        let seasons = manifest.seasons.map { ($0, $0.isClosed ? nil : leaderboard.board(of: $0)) }
        let restorations =
            [BoardRestoration(leaderboard.allTime, manifest.allTime, members: manifest.memberSlots)]
            + seasons.compactMap { season, board in
                board.map { BoardRestoration($0, season.board, members: manifest.memberSlots) }
            }
        let names = MembersRestoration(leaderboard.members, manifest)
        let awaitNames = beside { [read] in names.read(read) }
        let awaitIndex = beside { names.makeIndex() }
        // Always waits, because two threads must not access the members.
        defer { awaitIndex() }
        let entriesProblem = Result { () throws(LoadError) in
            for restoration in restorations { try restoration.read(read) }
        }
        awaitNames()
        try names.problem.get()
        try entriesProblem.get()
        for restoration in restorations { _ = try restoration.check(names.hashes) }
        leaderboard.restore(
            seasons.map { season, board in
                var slot = Leaderboard.SeasonSlot(
                    window: season.window, season: season.season, closesAt: season.closesAt, isClosed: season.isClosed)
                slot.board = board
                guard season.isClosed else { return slot }
                let stored = Leaderboard.BoardSum(
                    entryCount: season.board.entryCount, content: season.board.content)
                slot.entryCount = (season.closing ?? stored).entryCount
                slot.content = (season.closing ?? stored).content
                slot.chunks = season.board.chunks
                if season.closing != nil { slot.stored = stored }
                return slot
            }, isOrderedByTime: manifest.isOrderedByTime)
        leaderboard.members.restoreWithdrawn(manifest.withdrawn)
        leaderboard.members.restoreMarks(manifest.marks)
        if !manifest.marks.isEmpty {
            for restoration in restorations { leaderboard.hideMarked(in: restoration.board) }
        }
        leaderboard.deadline = manifest.deadline
        try restoreNotes(of: leaderboard, manifest)
        leaderboard.findNextExpiry()
        try restoreSize(of: leaderboard, stored.size)
        leaderboard.stored = manifest.pieces(serial: stored.manifest)
        leaderboard.isClean = true
        return LoadedLeaderboard(leaderboard: leaderboard, manifest: stored.manifest)
    }

    private func readNotes(of leaderboard: Leaderboard, _ manifest: LeaderboardManifest) throws(LoadError) {
        for serial in manifest.noteChunks {
            let piece = StoredPiece(kind: .entryChunk, serial: serial)
            let page = try bytes(of: piece)
            let problem = page.withUnsafeBytes { NotePage.problem(in: $0, holdsValues: leaderboard.kind.holdsValues) }
            if let problem { throw .malformed(piece, problem) }
            leaderboard.members.notes.restore(page, serial: serial)
        }
    }

    private func restoreNotes(of leaderboard: Leaderboard, _ manifest: LeaderboardManifest) throws(LoadError) {
        guard leaderboard.members.notes.content == manifest.noteContent else { throw .contentDiffers("notes") }
        try restoreAttachments(of: leaderboard.members, manifest)
        leaderboard.findNextSettling()
        leaderboard.indexReviews()
    }

    /// Sets the size of a leaderboard. Measures it only if it was never counted, because that takes as long as
    /// everything else.
    private func restoreSize(of leaderboard: Leaderboard, _ stored: LeaderboardSize) throws(LoadError) {
        leaderboard.members.size = stored.isExact ? stored : leaderboard.measureSize()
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

    /// Reads and checks all boards and names, without keeping them. Returns the number of entries.
    package func verify(_ stored: StoredLeaderboard) throws(LoadError) -> Int { try examine(stored).entries }

    /// The same, with the fingerprint that replicas compare.
    package func examine(_ stored: StoredLeaderboard) throws(LoadError) -> (entries: Int, fingerprint: ChainHash) {
        let loaded = try load(stored)
        try readAttachments(of: loaded.leaderboard, keeping: false)
        var entries = loaded.leaderboard.allTime.count
        for slot in loaded.leaderboard.seasons {
            if slot.isClosed {
                let season = SealedSeason(leaderboard: loaded.leaderboard, slot: slot)
                try read(season)
                _ = try season.check()
                entries += season.restoration.board.count
            } else {
                entries += slot.board?.count ?? 0
            }
        }
        return (entries, loaded.leaderboard.fingerprint)
    }

    /// Reads the board of a sealed season, which must be checked afterwards. Blocks.
    package func read(_ season: SealedSeason) throws(LoadError) { try season.restoration.read(read) }

    package func bytes(of piece: StoredPiece) throws(LoadError) -> [UInt8] {
        var copy: [UInt8] = []
        try read(piece) { copy = Array($0) }
        return copy
    }

    func manifest(of stored: StoredLeaderboard) throws(LoadError) -> LeaderboardManifest {
        var result: LeaderboardManifest?
        let piece = StoredPiece(kind: .leaderboardManifest, serial: stored.manifest)
        try read(piece) { bytes throws(LoadError) in
            do throws(ByteReader.Problem) { result = try LeaderboardManifest(bytes) } catch {
                throw .malformed(piece, error)
            }
        }
        guard let result, result.number == stored.number, result.key == stored.key,
            result.deadline == stored.deadline
        else {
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

extension Leaderboard {
    /// An empty board for a stored season.
    fileprivate func board(of season: LeaderboardManifest.StoredSeason) -> Board {
        Board(
            window: season.window, season: season.season, closesAt: season.closesAt,
            rules: rules(window: season.window, season: season.season.id), members: members)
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

    func read(_ read: LeaderboardLoader.Reader) {
        problem = Result { () throws(LoadError) in
            for (chunk, serial) in manifest.memberChunks.enumerated() {
                let piece = StoredPiece(kind: .memberChunk, serial: serial)
                try read(piece) { bytes throws(LoadError) in
                    do throws(ByteReader.Problem) {
                        try MemberChunk.restore(bytes, chunk: chunk, to: members, hashes: &hashes)
                    } catch {
                        throw .malformed(piece, error)
                    }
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
