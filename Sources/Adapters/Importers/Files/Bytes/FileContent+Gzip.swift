import Codecs
import Formats
import Glibc
import NIOCore

extension FileContent {
    private static let deflateRatioMax = 1032
    /// Enough to reach the ratio's limit, and unpacked in a fraction of a second.
    private static let trialByteCount = 4 * FileLimits.ratioAllowance

    /// Refuses an oversized gzip file before any time is spent on its rows.
    func checkUnpackedSize(_ budget: ReadBudget) throws {
        let trial = gunzipped(budget)
        for _ in 0..<Self.trialByteCount / ByteStream.chunkByteCount where try trial.next() == nil { return }
        if try declaredByteCount() > FileLimits.byteCountMax {
            throw ImportProblem("The file has more than 2 GiB once unpacked, or was cut off.")
        }
        while try trial.next() != nil {}
    }

    /// Adds up the trailers of concatenated files. Only a hint: each has its size modulo 4 GiB, and a truncated file has none.
    private func declaredByteCount() throws -> Int {
        func size(endingAt end: Int) throws -> Int {
            let size = try stream(from: end - 4).peek(4).reversed().reduce(0) { $0 << 8 | Int($1) }
            return size <= end * Self.deflateRatioMax ? size : 0
        }
        var (total, offset) = (try size(endingAt: byteCount), 4)
        let packed = stream(from: offset)
        while total <= FileLimits.byteCountMax, offset < byteCount {
            if Self.beginsMember(try packed.peek(4096)) { total += try size(endingAt: offset) }
            let step = try packed.peek(ByteStream.chunkByteCount).withUnsafeBytes(Self.nextCandidate)
            packed.consume(step)
            offset += step
        }
        return total
    }

    /// The next offset at which the magic number may begin, or the end.
    private static func nextCandidate(in bytes: UnsafeRawBufferPointer) -> Int {
        var offset = 0
        while let start = bytes.baseAddress, let found = memchr(start + offset + 1, 0x1F, bytes.count - offset - 1) {
            offset = UnsafeRawPointer(found) - start
            if offset + 1 == bytes.count || bytes[offset + 1] == 0x8B { return offset }
        }
        return bytes.count
    }

    /// Packed data can contain the magic number by chance, but what follows it then doesn't unpack.
    private static func beginsMember(_ bytes: ArraySlice<UInt8>) -> Bool {
        guard bytes.starts(with: [0x1F, 0x8B, 0x08]) else { return false }
        let inflater = GzipInflater()
        inflater.append(ByteBuffer(bytes: bytes))
        return (try? inflater.next()) != nil
    }

    func gunzipped(_ budget: ReadBudget) -> ByteStream {
        var limits = GzipInflater.Limits()
        limits.outputByteCountMax = min(FileLimits.byteCountMax, budget.textByteCountMax)
        (limits.ratioMax, limits.allowance) = (FileLimits.ratioMax, FileLimits.ratioAllowance)
        let tooLarge = budget.textByteCountMax < FileLimits.byteCountMax ? ReadBudget.exceeded : FileLimits.tooLarge
        let (packed, inflater) = (stream(), GzipInflater(limits: limits))
        return ByteStream {
            do {
                while true {
                    if let part = try inflater.next() { return part.withUnsafeReadableBytes { Array($0) } }
                    guard let chunk = try packed.next() else { break }
                    inflater.append(ByteBuffer(bytes: chunk))
                }
                try inflater.finish()
                return nil
            } catch let failure as GzipInflater.Failure {
                throw failure == .size ? tooLarge : failure == .ratio ? FileLimits.tooDense : damaged
            }
        }
    }
}
