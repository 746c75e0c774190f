import Formats
import NIOCore
import ShardModel

/// Cuts an upload into lines as it arrives, and reads them into parts. Keeps only one chunk, the beginning of a line,
/// and the part that is being filled.
///
/// A "line" is one submission in any layout: in an array, the elements are numbered.
struct UploadReader {
    /// The numbers that the first line may have. No upload is long enough to count from one of them to `Int.max`.
    static let firstLines = 1...9_000_000_000_000_000_000

    private let lineByteCountMax: Int
    private let partLineCountMax: Int
    private let partByteCountMax: Int
    private var decoder = TextDecoder()
    private let isTable: Bool
    /// Nil until enough has arrived to tell, and again after an array.
    private var layout: UploadLayout?
    private var isAfterArray = false
    /// Bytes that have arrived and weren't read yet.
    private var chunk = ByteBuffer()
    /// The beginning of a line whose end hasn't arrived.
    private var beginning: [UInt8] = []
    /// The line is too long, and its rest is discarded.
    private var isSkipping = false
    /// The number of the next line.
    private var line: UInt64
    private var isAtEnd = false

    init(
        from line: UInt64 = 1, isTable: Bool = false, lineByteCountMax: Int, partLineCountMax: Int,
        partByteCountMax: Int = 1 << 20
    ) {
        self.line = line
        self.isTable = isTable
        self.lineByteCountMax = lineByteCountMax
        self.partLineCountMax = partLineCountMax
        self.partByteCountMax = partByteCountMax
    }

    /// Precondition: everything that arrived before was read, so `read(into:)` returned false.
    mutating func append(_ chunk: ByteBuffer) {
        var chunk = decoder.utf8(chunk)
        if self.chunk.readableBytes == 0 { self.chunk = chunk } else { self.chunk.writeBuffer(&chunk) }
    }

    /// Reads more lines. Returns true if the part is full, and false if more bytes are needed.
    mutating func read(into part: inout UploadPart) -> Bool {
        let unread = chunk
        let (taken, isFull) = unread.withUnsafeReadableBytes { read($0, &part) }
        chunk.moveReaderIndex(forwardBy: taken)
        return isFull
    }

    /// Nothing more will arrive: the last line needs no line feed.
    mutating func finish(_ part: inout UploadPart) {
        var rest = decoder.finish()
        chunk.writeBuffer(&rest)
        isAtEnd = true
        _ = read(into: &part)
        let errorCount = part.errorCount
        if isSkipping || !beginning.isEmpty { endLine(UnsafeRawBufferPointer(start: nil, count: 0), &part) }
        if case .objects(let cutter) = layout, cutter.isArray, part.errorCount == errorCount {
            part.refuse(
                line, JSONError(.invalidJSON, "The array has no end: the upload was cut off, or its ] is missing."))
        }
    }

    private mutating func read(_ bytes: UnsafeRawBufferPointer, _ part: inout UploadPart) -> (Int, isFull: Bool) {
        var offset = 0
        // At the end only a little is left, and it must all go into this part.
        while isAtEnd
            || part.lineCount < partLineCountMax && part.batch.bytes.count + part.rowByteCount < partByteCountMax
        {
            let rest = UnsafeRawBufferPointer(rebasing: bytes[offset...])
            if layout == nil {
                guard let start = findLayout(rest) else { return (offset, false) }
                offset += start
                continue
            }
            guard let (end, gap) = self.end(in: rest) else {
                keep(rest)
                return (bytes.count, false)
            }
            endLine(UnsafeRawBufferPointer(rebasing: rest[..<end]), &part)
            offset += end + gap
        }
        return (offset, true)
    }

    /// Returns how many bytes come before the first line; nil if more bytes are needed to tell.
    private mutating func findLayout(_ rest: UnsafeRawBufferPointer) -> Int? {
        let isWhole = isAtEnd || rest.count > lineByteCountMax
        // White space after an array doesn't count as lines.
        let gap = isAfterArray ? rest.prefix { $0 <= 0x20 }.count : 0
        if gap == rest.count { return rest.isEmpty ? nil : gap }
        let text = UnsafeRawBufferPointer(rebasing: rest[gap...])
        let found =
            isTable ? UploadLayout.ofTable(in: text, isWhole: isWhole) : UploadLayout.found(in: text, isWhole: isWhole)
        guard let found else { return nil }
        (layout, isAfterArray) = (found.layout, false)
        return gap + found.start
    }

    /// The end of the current line, and how many bytes separate it from the next one.
    private mutating func end(in bytes: UnsafeRawBufferPointer) -> (end: Int, gap: Int)? {
        switch layout {
        case .lines(let separator)?:
            let end = bytes.offset(of: Unicode.Scalar(separator))
            return end < bytes.count ? (end, 1) : nil
        case .objects(var cutter)?:
            let found = cutter.end(in: bytes)
            layout = .objects(cutter)
            if found?.isLast == true { (layout, isAfterArray) = (nil, true) }
            return found.map { ($0.end, $0.gap) }
        case .rows(var cutter)?:
            let end = cutter.end(in: bytes)
            layout = .rows(cutter)
            return end.map { ($0, 1) }
        case nil: return nil
        }
    }

    private mutating func keep(_ bytes: UnsafeRawBufferPointer) {
        if isSkipping || beginning.count + bytes.count > lineByteCountMax {
            isSkipping = true
            beginning = []
        } else {
            beginning.append(contentsOf: bytes)
        }
    }

    private mutating func endLine(_ bytes: UnsafeRawBufferPointer, _ part: inout UploadPart) {
        var isBlank = false
        if isSkipping || beginning.count + bytes.count > lineByteCountMax {
            part.refuse(line, JSONError(.lineTooLong, "A line may have at most \(lineByteCountMax) bytes."))
        } else if beginning.isEmpty {
            isBlank = !readLine(bytes, &part)
        } else {
            beginning.append(contentsOf: bytes)
            isBlank = !beginning.withUnsafeBytes { readLine($0, &part) }
        }
        if !beginning.isEmpty { beginning.removeAll(keepingCapacity: true) }
        isSkipping = false
        // White space after the last object doesn't count as a line.
        if isBlank, !hasLines { return }
        part.lineCount += 1
        part.lastLine = line
        line += 1
    }

    private var hasLines: Bool {
        switch layout {
        case .lines?, .rows?: true
        case .objects?, nil: false
        }
    }

    /// Returns false if the line is blank.
    private func readLine(_ line: UnsafeRawBufferPointer, _ part: inout UploadPart) -> Bool {
        guard isTable else { return part.read(object: line, line: self.line) }
        part.rows.append((self.line, Array(line)))
        part.rowByteCount += line.count
        return true
    }
}
