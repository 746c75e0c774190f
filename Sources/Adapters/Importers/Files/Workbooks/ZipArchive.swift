import CZip
import Formats
import Foundation

/// The files of a ZIP archive, read by libzip.
final class ZipArchive {
    struct Entry {
        /// Unpacked. Reading fails if there are more.
        let byteCount: Int
        fileprivate let index: UInt64
        fileprivate let archive: ZipArchive

        /// Continues while `body` returns true, and returns whether it reached the end, where libzip verifies the checksum.
        func forEachChunk(_ body: (UnsafeBufferPointer<CChar>) throws -> Bool) throws -> Bool {
            guard let file = zip_fopen_index(archive.handle, index, 0) else {
                throw ImportProblem("The archive can't be read: \(String(cString: zip_strerror(archive.handle))).")
            }
            defer { withExtendedLifetime(archive) { _ = zip_fclose(file) } }
            var (chunk, left) = ([CChar](repeating: 0, count: ByteStream.chunkByteCount), byteCount)
            while true {
                let count = Int(zip_fread(file, &chunk, UInt64(ByteStream.chunkByteCount)))
                guard 0...left ~= count else { throw damaged }
                if count == 0 { return true }
                left -= count
                try archive.budget.spend(0)
                guard try chunk[..<count].withUnsafeBufferPointer(body) else { return false }
            }
        }
    }

    let budget: ReadBudget
    private let handle: OpaquePointer
    /// How much the entries that weren't requested yet may unpack to.
    private var allowedByteCount: Int

    init(_ content: FileContent, _ budget: ReadBudget) throws {
        guard let source = Self.source(of: content) else { throw systemProblem("The archive can't be opened") }
        var error = zip_error_t()
        guard let handle = zip_open_from_source(source, ZIP_RDONLY, &error) else {
            zip_source_free(source)
            throw damaged
        }
        (self.handle, self.budget) = (handle, budget)
        allowedByteCount = FileLimits.ratioAllowance + content.byteCount * FileLimits.ratioMax
    }

    deinit { zip_discard(handle) }

    /// Checks the entry's declared size, without unpacking it.
    func entry(_ name: String, byteCountMax: Int = 32 << 20) throws -> Entry? {
        var status = zip_stat_t()
        guard zip_stat(handle, name, ZIP_FL_NOCASE, &status) == 0 else { return nil }
        guard status.size <= byteCountMax else {
            throw ImportProblem(
                "The workbook's \(quoted(name)) has more than \(byteCountMax >> 20) MiB once unpacked. Save the sheet as CSV."
            )
        }
        try budget.spend(Int(status.size))
        allowedByteCount -= Int(status.size)
        guard allowedByteCount >= 0 else { throw FileLimits.tooDense }
        return Entry(byteCount: Int(status.size), index: status.index, archive: self)
    }

    /// The source owns its copy of the bytes or of the descriptor.
    private static func source(of content: FileContent) -> OpaquePointer? {
        switch content {
        case .memory(let bytes):
            guard let copy = malloc(bytes.count) else { return nil }
            copy.copyMemory(from: bytes, byteCount: bytes.count)
            return zip_source_buffer_create(copy, UInt64(bytes.count), 1, nil)
        case .file(let file, let byteCount):
            return fdopen(dup(file.fileDescriptor), "r").flatMap {
                zip_source_filep_create($0, 0, Int64(byteCount), nil)
            }
        }
    }
}
