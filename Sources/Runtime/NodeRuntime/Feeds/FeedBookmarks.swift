internal import EventHistories
internal import Leaderboards
internal import Logging
internal import NIOPosix
import NodeCalls
internal import ShardModel

/// Keeps the reader's last places on the node's disk while it fails. An empty database that replaces it continues there,
/// instead of behind checkpoints that were taken during the outage.
actor FeedBookmarks {
    private let store: (any SpoolStore)?
    private let environment: ShardEnvironment
    private var file = BookmarkFile()
    /// Nil if there is no file.
    private var written: [ShardID: ShardPoint]?

    init(_ store: (any SpoolStore)?, _ environment: ShardEnvironment) {
        self.store = store
        self.environment = environment
    }

    func open() async {
        let found: BookmarkFile?? = await onDisk { try $0.numbers().isEmpty ? nil : BookmarkFile.decode($0.read(0)) }
        if case let found?? = found { (file, written) = (found, found.shards.mapValues(\.place)) }
    }

    func save(_ stored: [ShardID: (place: ShardPoint, boards: FeedBoards)]) async {
        guard store != nil else { return }
        for (id, known) in stored where file.shards[id]?.place != known.place {
            file.shards[id] = .init(place: known.place, boards: known.boards.known.compactMapValues { $0 })
        }
        // The node has started during the outage.
        for id in environment.table.all.map(\.id) where file.shards[id] == nil {
            guard let newest = try? await FeedFoundation.newest(of: id, environment) else { continue }
            file.shards[id] = .init(place: newest.place)
        }
        let places = file.shards.mapValues(\.place)
        guard places != written else { return }
        let bytes = file.encoded
        if await onDisk({ try $0.write(bytes, as: 0) }) != nil { written = places }
    }

    /// The places stay in memory, for shards that the node has yet to claim.
    func removeFile() async {
        if written.take() != nil { _ = await onDisk { try $0.remove(0) } }
    }

    /// Where a reader that doesn't know a shard begins. If the log was cut since, its next record shows the gap.
    func foundation(of id: ShardID) async throws(FeedError) -> FeedFoundation {
        var foundation = try await FeedFoundation.newest(of: id, environment)
        guard let mark = file.shards[id], mark.place.number < foundation.place.number else { return foundation }
        foundation.place = mark.place
        for (number, board) in mark.boards { foundation.boards[number] = board }
        return foundation
    }

    private func onDisk<Value: Sendable>(_ body: @escaping @Sendable (any SpoolStore) throws -> Value) async -> Value? {
        guard let store else { return nil }
        do { return .some(try await environment.threads.runIfActive { try body(store) }) } catch {
            environment.logger.notice("can't save the history's log positions: \(error)")
            return nil
        }
    }
}

/// u8 version (1), varint shards, then for each
///
///     u16 shard; u64 position, record, low and high hash, epoch
///     varint leaderboards, then for each: u32 number, run project, run id, run definition
private struct BookmarkFile: ByteCoded {
    struct Mark {
        var place: ShardPoint
        /// Those that were in use, since a later checkpoint may have changed or deleted them.
        var boards: [UInt32: FeedBoard] = [:]
    }

    var shards: [ShardID: Mark] = [:]

    init() {}

    func write(to writer: inout ByteWriter) {
        writer.write(UInt8(1))
        writer.writeCount(shards.count)
        for (id, mark) in shards.sorted(by: { $0.key < $1.key }) {
            writer.write(UInt16(id.number))
            mark.place.write(to: &writer)
            writer.writeCount(mark.boards.count)
            for (number, board) in mark.boards.sorted(by: { $0.key < $1.key }) {
                writer.write(number)
                writer.writeRun(board.key.project)
                writer.writeRun(board.key.id)
                writer.writeRun(board.encodedDefinition)
            }
        }
    }

    init(from reader: inout ByteReader) throws(ByteReader.Problem) {
        guard try reader.read(UInt8.self) == 1 else { throw .invalid("version") }
        for _ in try reader.readIndices() {
            let id = ShardID(try reader.read(UInt16.self))
            var mark = Mark(place: try ShardPoint(from: &reader))
            for _ in try reader.readIndices() {
                let number = try reader.read(UInt32.self)
                let key = try LeaderboardKey(project: reader.readString(), id: reader.readString())
                mark.boards[number] = try FeedBoard(key: key, encodedDefinition: reader.readArray())
            }
            shards[id] = mark
        }
    }
}
