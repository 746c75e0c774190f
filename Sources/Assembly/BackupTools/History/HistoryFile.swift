import BackupStorage
import Foundation
import Leaderboards
import SQLDatabases
import ShardModel
import StoragePorts

/// Reads a file of `HistoryFrame`s.
final class HistoryFile {
    private static let bufferByteCount = 1 << 20

    private let path: String
    private let handle: FileHandle
    private var buffer: ArraySlice<UInt8> = []

    init(_ file: FileSeal, in backup: BackupDirectory) throws {
        path = backup.path(of: file)
        handle = try FileHandle(forReadingFrom: URL(fileURLWithPath: path))
    }

    var damaged: BackupError { .damaged("\(path) is incomplete, or from a newer version of Laurel") }

    func next() throws -> HistoryFrame? {
        guard let header = try read(HistoryFrame.headerByteCount) else {
            if buffer.isEmpty { return nil }
            throw damaged
        }
        guard let (kind, byteCount) = HistoryFrame.parse(header: header), let payload = try read(byteCount) else {
            throw damaged
        }
        return HistoryFrame(kind, payload: payload)
    }

    /// Frames with about this many bytes. Empty at the end.
    func next(byteCount: Int) throws -> [HistoryFrame] {
        var (frames, remaining) = ([HistoryFrame](), byteCount)
        while remaining > 0, let frame = try next() {
            frames.append(frame)
            remaining -= HistoryFrame.headerByteCount + frame.payload.count
        }
        return frames
    }

    /// Nil after the records that the file begins with.
    func nextRecord() throws -> LogEntry? {
        guard let frame = try next(), frame.kind == .record else { return nil }
        let (record, _, hash) = try frame.payload.withUnsafeBytes { try LogRecord.decode($0) }
        return LogEntry(position: .start, record: record, hash: hash)
    }

    private func read(_ count: Int) throws -> [UInt8]? {
        while buffer.count < count {
            guard let more = try handle.read(upToCount: max(Self.bufferByteCount, count - buffer.count)), !more.isEmpty
            else { return nil }
            buffer = (Array(buffer) + Array(more))[...]
        }
        defer { buffer = buffer.dropFirst(count) }
        return Array(buffer.prefix(count))
    }
}
