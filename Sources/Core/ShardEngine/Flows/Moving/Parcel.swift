internal import Leaderboards
internal import RankTrees
import ShardModel

/// Leaderboards of a checkpoint, and what belongs to them, on their way to another shard:
///
///   varint  leaderboards to remove first, then for each: run project, run id
///   varint  remembered requests, then for each: run name, run project, run id, i64 time, u64 fingerprint, run outcome
///   varint  projects with banned users, then for each: run project, varint users, for each run name
///   varint  moves between regions, then each
///   run     uploads, as in a shard's manifest; or empty
///   varint  leaderboards, then for each: its entry as in a shard's manifest, varint pieces, and for each of them
///           u8 kind, varint serial, run bytes
///   then    a list of `AdoptionOperation`, unless it is empty and last
///   run     the uploads of a leaderboard from another region, if any. Older versions ignore them here
///
/// Archived request keys travel in parcels of their own, which older versions reject:
///
///   varint  2^40
///   varint  shipments (`RequestShipment`), then each
package struct Parcel: Sendable {
    struct Request: Hashable, FieldCoded {
        let name: [UInt8]
        let key: LeaderboardKey
        var answer = RequestTable.Answer(fingerprint: 0, leaderboard: 0, outcome: [])

        static let layout = Layout({ Self(name: $0, key: $1) }, .bytes(\.name), .value(\.key))
            .then(.time(\.answer.time), .fixed(\.answer.fingerprint), .bytes(\.answer.outcome))

    }

    var removals: [LeaderboardKey] = []
    var requests: [Request] = []
    var bans: [(project: String, users: [[UInt8]])] = []
    var homes: [HomeMove] = []
    var adoptions: [AdoptionOperation] = []
    var uploads: [UInt8] = []
    var movedUploads: [UInt8] = []
    var leaderboards: [StoredLeaderboard] = []
    var shipments: [RequestShipment] = []
    /// The shipments of a parcel that was read.
    var arrivedRequests: [ArrivedRequests] = []

    private static let shipmentMarker: UInt64 = 1 << 40

    /// The sealed seasons whose pieces would carry metadata of erased players into another log. Blocks.
    package func unscrubbedSeasons(with loader: LeaderboardLoader) throws(LoadError) -> [UnscrubbedSeason] {
        var found: [UnscrubbedSeason] = []
        for stored in leaderboards { found += try loader.unscrubbedSeasons(inManifest: stored.manifest) }
        return found
    }

    /// Reads the pieces. Blocks.
    package func pack(with loader: LeaderboardLoader) throws(LoadError) -> [UInt8] {
        var writer = ByteWriter(capacity: 4096)
        if !shipments.isEmpty {
            writer.writeVarint(Self.shipmentMarker)
            writer.writeVarint(UInt64(shipments.count))
            for shipment in shipments { try shipment.write(to: &writer, with: loader) }
            return writer.bytes
        }
        writeTables(to: &writer)
        writer.writeVarint(UInt64(leaderboards.count))
        for stored in leaderboards {
            stored.write(to: &writer)
            let pieces = try loader.pieces(of: stored).all
            writer.writeVarint(UInt64(pieces.count))
            for piece in pieces {
                piece.write(to: &writer)
                writer.writeRun(try loader.bytes(of: piece))
            }
        }
        if !adoptions.isEmpty || !movedUploads.isEmpty { adoptions.write(to: &writer) }
        if !movedUploads.isEmpty { writer.writeRun(movedUploads) }
        return writer.bytes
    }

    private func writeTables(to writer: inout ByteWriter) {
        removals.write(to: &writer)
        requests.write(to: &writer)
        writer.writeVarint(UInt64(bans.count))
        for (project, users) in bans {
            writer.writeRun(project)
            writer.writeNames(users)
        }
        homes.write(to: &writer)
        writer.writeRun(uploads)
    }

    private mutating func readTables(from reader: inout ByteReader) throws(ByteReader.Problem) {
        removals = try reader.readValue()
        requests = try reader.readValue()
        for _ in try reader.readIndices() { bans.append((try reader.readString(), try reader.readNames())) }
        homes = try reader.readValue()
        uploads = Array(try reader.readRun())
    }

    /// Returns where each piece lies in the bytes.
    fileprivate mutating func read(_ bytes: UnsafeRawBufferPointer) throws -> [StoredPiece: Range<Int>] {
        var reader = ByteReader(bytes)
        if try reader.readVarint() == Self.shipmentMarker {
            for _ in try reader.readIndices() { arrivedRequests.append(try ArrivedRequests(from: &reader)) }
            return [:]
        }
        reader = ByteReader(bytes)
        try readTables(from: &reader)
        var places: [StoredPiece: Range<Int>] = [:]
        for _ in try reader.readIndices() {
            leaderboards.append(try StoredLeaderboard(from: &reader))
            for _ in try reader.readIndices() {
                let (piece, count) = (try StoredPiece(from: &reader), try reader.readRun().count)
                places[piece] = reader.offset - count..<reader.offset
            }
        }
        if !reader.isAtEnd { adoptions = try reader.readValue() }
        if !reader.isAtEnd { movedUploads = try reader.readArray() }
        return places
    }
}

/// A parcel whose leaderboards are in memory, checked by their content hashes, and in no shard yet.
///
/// Sendable because only its receiver has access to them.
struct UnpackedParcel: @unchecked Sendable {
    private(set) var parcel = Parcel()
    private(set) var leaderboards: [Leaderboard] = []
    private(set) var uploads: UploadTable?

    init(_ bytes: [UInt8], settings: ShardSettings, limits: RankForest.Limits) throws(LoadError) {
        var parcel = Parcel()
        let places: [StoredPiece: Range<Int>]
        do {
            places = try bytes.withUnsafeBytes { try parcel.read($0) }
            uploads = try (parcel.uploads.isEmpty ? parcel.movedUploads : parcel.uploads).withUnsafeBytes { bytes in
                if bytes.isEmpty { return nil }
                var (reader, table) = (ByteReader(bytes), UploadTable(horizon: settings.requestHorizon))
                try table.read(from: &reader)
                return table
            }
        } catch {
            throw .contentDiffers("a parcel is malformed: \(error)")
        }
        self.parcel = parcel
        let loader = LeaderboardLoader(limits: limits, inMemory: places.mapValues { bytes[$0] })
        for stored in parcel.leaderboards {
            let leaderboard = try loader.load(stored).leaderboard
            try leaderboard.leaveStore(loader)
            try loader.readAttachments(of: leaderboard, keeping: true)
            leaderboards.append(leaderboard)
        }
    }
}

extension LeaderboardLoader {
    init(limits: RankForest.Limits = .full, inMemory pieces: [StoredPiece: ArraySlice<UInt8>]) {
        self.init(limits: limits) { piece, body throws(LoadError) in
            guard let bytes = pieces[piece] else { throw .missing(piece) }
            try bytes.withUnsafeBytes { bytes in Result { () throws(LoadError) in try body(bytes) } }.get()
        }
    }
}

extension Leaderboard {
    /// Loads the sealed seasons and marks everything as changed: the pieces are in another shard's store.
    fileprivate func leaveStore(_ loader: LeaderboardLoader) throws(LoadError) {
        for (index, slot) in seasons.enumerated() where slot.board == nil {
            setSealedBoard(try loader.sealedBoard(of: slot, in: self), at: index)
            seasonSlots[index].chunks = nil
            seasonSlots[index].stored = nil
        }
        markAllChanged()
    }

    /// Has the next snapshot write all chunks of the members, and of the boards that it includes.
    func markAllChanged() {
        for slot in 0..<UInt32(members.table.slotCapacity) { members.table.touch(slot) }
        for board in [allTime] + seasons.compactMap(\.board) { board.ranking.forest.touchAll() }
        stored = nil
        isClean = false
    }
}

extension Parcel {
    var movedUploadPrefix: String? {
        movedUploads.isEmpty ? nil : homes.first.map { UploadTable.prefix(ofMoved: $0.key) }
    }
}
