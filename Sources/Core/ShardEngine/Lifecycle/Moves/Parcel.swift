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
///   then    a list of `AdoptionOperation`, unless it is empty
///
/// Archived request keys travel in parcels of their own, which older versions reject:
///
///   varint  2^40
///   varint  shipments (`RequestShipment`), then each
package struct Parcel: Sendable {
    struct Request: Hashable {
        let name: [UInt8]
        let key: LeaderboardKey
        var answer: RequestTable.Answer
    }

    var removals: [LeaderboardKey] = []
    var requests: [Request] = []
    var bans: [(project: String, users: [[UInt8]])] = []
    var homes: [HomeMove] = []
    var adoptions: [AdoptionOperation] = []
    var uploads: [UInt8] = []
    var leaderboards: [StoredLeaderboard] = []
    var shipments: [RequestShipment] = []
    /// The shipments of a parcel that was read.
    var arrivedRequests: [ArrivedRequests] = []

    private static let shipmentMarker: UInt64 = 1 << 40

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
                writer.write(piece.kind.rawValue)
                writer.writeVarint(piece.serial)
                writer.writeRun(try loader.bytes(of: piece))
            }
        }
        if !adoptions.isEmpty { adoptions.write(to: &writer) }
        return writer.bytes
    }

    private func writeTables(to writer: inout ByteWriter) {
        writer.writeVarint(UInt64(removals.count))
        for key in removals { writer.writeKey(key) }
        writer.writeVarint(UInt64(requests.count))
        for request in requests {
            writer.writeRun(request.name)
            writer.writeKey(request.key)
            writer.write(request.answer.time.milliseconds)
            writer.write(request.answer.fingerprint)
            writer.writeRun(request.answer.outcome)
        }
        writer.writeVarint(UInt64(bans.count))
        for (project, users) in bans {
            writer.writeRun(project)
            writer.writeVarint(UInt64(users.count))
            for user in users { writer.writeRun(user) }
        }
        writer.writeVarint(UInt64(homes.count))
        for move in homes { move.write(to: &writer) }
        writer.writeRun(uploads)
    }

    private mutating func readTables(from reader: inout ByteReader) throws(ByteReader.Problem) {
        for _ in try reader.readIndices() { removals.append(try reader.readKey()) }
        for _ in try reader.readIndices() {
            let (name, key) = (Array(try reader.readRun()), try reader.readKey())
            let time = Timestamp(milliseconds: try reader.read())
            let answer = RequestTable.Answer(
                fingerprint: try reader.read(), leaderboard: 0, outcome: Array(try reader.readRun()), time: time)
            requests.append(Request(name: name, key: key, answer: answer))
        }
        for _ in try reader.readIndices() {
            let project = try reader.readString()
            var users: [[UInt8]] = []
            for _ in try reader.readIndices() { users.append(Array(try reader.readRun())) }
            bans.append((project, users))
        }
        for _ in try reader.readIndices() { homes.append(try HomeMove(from: &reader)) }
        uploads = Array(try reader.readRun())
    }

    /// Returns where each piece lies in the bytes.
    fileprivate mutating func read(_ bytes: UnsafeRawBufferPointer) throws(ByteReader.Problem) -> [StoredPiece: Range<
        Int
    >] {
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
                guard let kind = StoredPiece.Kind(rawValue: try reader.read()) else { throw .invalid("piece kind") }
                let (serial, count) = (try reader.readVarint(), try reader.readRun().count)
                places[StoredPiece(kind: kind, serial: serial)] = reader.offset - count..<reader.offset
            }
        }
        if !reader.isAtEnd { adoptions = try reader.readValue() }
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
            uploads = try parcel.uploads.withUnsafeBytes { bytes in
                if bytes.isEmpty { return nil }
                var (reader, table) = (ByteReader(bytes), UploadTable(horizon: settings.requestHorizon))
                try table.read(from: &reader)
                return table
            }
        } catch {
            throw .contentDiffers("a parcel is malformed: \(error)")
        }
        self.parcel = parcel
        let loader = LeaderboardLoader(
            limits: limits,
            reading: { piece, body throws(LoadError) in
                guard let place = places[piece] else { throw .missing(piece) }
                try bytes[place].withUnsafeBytes { bytes in Result { () throws(LoadError) in try body(bytes) } }.get()
            })
        for stored in parcel.leaderboards {
            let leaderboard = try loader.load(stored).leaderboard
            try leaderboard.leaveStore(loader)
            try loader.readAttachments(of: leaderboard, keeping: true)
            leaderboards.append(leaderboard)
        }
    }
}

extension Leaderboard {
    /// Loads the sealed seasons and marks everything as changed: the pieces are in another shard's store.
    fileprivate func leaveStore(_ loader: LeaderboardLoader) throws(LoadError) {
        for (index, slot) in seasons.enumerated() where slot.board == nil {
            let season = SealedSeason(leaderboard: self, slot: slot)
            try loader.read(season)
            _ = try season.check()
            setSealedBoard(season.restoration.board, at: index)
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
