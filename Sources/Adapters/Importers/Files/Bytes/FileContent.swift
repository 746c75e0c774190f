import Formats
import Foundation

/// Bytes that can be read repeatedly and at any offset.
enum FileContent {
    case memory([UInt8])
    case file(FileHandle, byteCount: Int)

    /// More than an upload can have, because a server may have no temporary directory.
    private static let memoryByteCountMax = 8 << 20

    /// - Parameter path: `-` for standard input
    init(path: String) throws {
        let descriptor = path == "-" ? dup(STDIN_FILENO) : open(path, O_RDONLY)
        var status = stat()
        guard descriptor >= 0, fstat(descriptor, &status) == 0 else { throw systemProblem("\(path) can't be read") }
        let file = FileHandle(fileDescriptor: descriptor, closeOnDealloc: true)
        guard status.st_size <= FileLimits.byteCountMax else { throw FileLimits.tooLarge }
        if status.st_mode & S_IFMT == S_IFREG, lseek(descriptor, 0, SEEK_CUR) == 0 {
            self = .file(file, byteCount: status.st_size)
        } else {
            self = try Self(copying: ByteStream { try Self.chunk(of: path) { read(file.fileDescriptor, $0, $1) } })
        }
    }

    /// Keeps a short stream in memory, and a long one in a temporary file.
    init(copying stream: ByteStream) throws {
        if try stream.peek(Self.memoryByteCountMax).count < Self.memoryByteCountMax {
            self = .memory(Array(try stream.peek(Self.memoryByteCountMax)))
            return
        }
        guard let copy = tmpfile() else { throw systemProblem("There is no room for a temporary file") }
        defer { fclose(copy) }
        var byteCount = 0
        while let chunk = try stream.next() {
            byteCount += chunk.count
            guard byteCount <= FileLimits.byteCountMax else { throw FileLimits.tooLarge }
            guard fwrite(chunk, chunk.count, 1, copy) == 1, fflush(copy) == 0 else {
                throw systemProblem("The temporary file can't be written")
            }
        }
        self = .file(FileHandle(fileDescriptor: dup(fileno(copy)), closeOnDealloc: true), byteCount: byteCount)
    }

    var byteCount: Int {
        switch self {
        case .memory(let bytes): bytes.count
        case .file(_, let byteCount): byteCount
        }
    }

    func stream(from start: Int = 0) -> ByteStream {
        var offset = start
        return ByteStream {
            guard offset < byteCount else { return nil }
            guard let chunk = try chunk(at: offset) else { throw damaged }
            offset += chunk.count
            return chunk
        }
    }

    private func chunk(at offset: Int) throws -> [UInt8]? {
        switch self {
        case .memory(let bytes): Array(bytes[offset...].prefix(ByteStream.chunkByteCount))
        case .file(let file, let byteCount):
            try Self.chunk(of: "The file") { pread(file.fileDescriptor, $0, min($1, byteCount - offset), offset) }
        }
    }

    private static func chunk(of name: String, read: (UnsafeMutableRawPointer, Int) -> Int) throws -> [UInt8]? {
        var chunk = [UInt8](repeating: 0, count: ByteStream.chunkByteCount)
        let count = read(&chunk, ByteStream.chunkByteCount)
        guard count >= 0 else { throw systemProblem("\(name) can't be read") }
        chunk.removeLast(chunk.count - count)
        return count == 0 ? nil : chunk
    }
}

func systemProblem(_ what: String) -> ImportProblem { ImportProblem("\(what): \(String(cString: strerror(errno))).") }
