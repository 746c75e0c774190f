/// What a leaderboard remembers beside its entries, as bytes by sorted keys. `NoteKey` lists what there is.
///
/// Notes are packed into pages: a run for the key and a run for the value of each. A page is also a chunk of a checkpoint,
/// which shares its bytes until they change.
/// Invariant: no page is empty, and keys ascend through all of them.
struct Notes {
    private struct Page {
        var bytes: [UInt8]
        /// Under which it was last given to a checkpoint; 0 if it has changed since.
        var serial: UInt64 = 0
    }

    /// Where a note is in its page.
    private struct Place {
        let start: Int
        let key: Range<Int>
        let value: Range<Int>
    }

    private static let pageByteCountMax = 4096

    private var pages: [Page] = []
    private(set) var byteCount = 0
    private(set) var content = ContentHash.zero

    var isEmpty: Bool { pages.isEmpty }
    /// Pages have room to grow.
    var memoryBytes: Int { byteCount * 3 / 2 + pages.count * 64 }

    subscript(key: [UInt8]) -> [UInt8]? {
        get {
            if isEmpty { return nil }
            let bytes = pages[page(of: key)].bytes
            guard let place = Self.first(from: key, in: bytes), bytes[place.key] == key[...] else { return nil }
            return Array(bytes[place.value])
        }
        set {
            if isEmpty { pages = [Page(bytes: [])] }
            let index = page(of: key)
            let place = Self.first(from: key, in: pages[index].bytes)
            let start = place?.start ?? pages[index].bytes.count
            let old = place.flatMap { pages[index].bytes[$0.key] == key[...] ? $0 : nil }
            var writer = ByteWriter()
            if let newValue {
                writer.writeRun(key)
                writer.writeRun(newValue)
            }
            replace(start..<(old?.value.upperBound ?? start), inPage: index, with: writer.bytes)
        }
    }

    func values(withPrefix prefix: [UInt8]) -> [[UInt8]] {
        pages[pages(withPrefix: prefix)].flatMap { page in
            Self.places(in: page.bytes).filter { page.bytes[$0.key].starts(with: prefix) }.map {
                Array(page.bytes[$0.value])
            }
        }
    }

    mutating func removeAll(withPrefix prefix: [UInt8]) {
        for index in pages(withPrefix: prefix).reversed() {
            let bytes = pages[index].bytes
            let found = Self.places(in: bytes).filter { bytes[$0.key].starts(with: prefix) }
            if let first = found.first, let last = found.last {
                replace(first.start..<last.value.upperBound, inPage: index, with: [])
            }
        }
    }

    private mutating func replace(_ range: Range<Int>, inPage index: Int, with new: [UInt8]) {
        content -= Self.hash(of: Array(pages[index].bytes[range]))
        content += Self.hash(of: new)
        byteCount += new.count - range.count
        pages[index].bytes.replaceSubrange(range, with: new)
        pages[index].serial = 0
        let bytes = pages[index].bytes
        if bytes.isEmpty { pages.remove(at: index) }
        guard bytes.count > Self.pageByteCountMax, case let places = Array(Self.places(in: bytes)), places.count > 1
        else { return }
        let middle = places[places.count / 2].start
        pages[index...index] = [Page(bytes: Array(bytes[..<middle])), Page(bytes: Array(bytes[middle...]))]
    }

    // MARK: Finding

    /// The last page that begins with a key up to this one, or the first.
    private func page(of key: [UInt8]) -> Int {
        var (low, high) = (0, pages.count - 1)
        while low < high {
            let middle = (low + high + 1) / 2
            if key.lexicographicallyPrecedes(firstKey(ofPage: middle)) { high = middle - 1 } else { low = middle }
        }
        return low
    }

    private func pages(withPrefix prefix: [UInt8]) -> Range<Int> {
        if isEmpty { return 0..<0 }
        let first = page(of: prefix)
        return first..<((first + 1..<pages.count).first { !firstKey(ofPage: $0).starts(with: prefix) } ?? pages.count)
    }

    private func firstKey(ofPage index: Int) -> ArraySlice<UInt8> {
        pages[index].bytes[Self.place(at: 0, in: pages[index].bytes)?.key ?? 0..<0]
    }

    private static func first(from key: [UInt8], in bytes: [UInt8]) -> Place? {
        places(in: bytes).first { !bytes[$0.key].lexicographicallyPrecedes(key) }
    }

    private static func places(in bytes: [UInt8]) -> some Sequence<Place> {
        sequence(state: 0) { offset -> Place? in
            let place = place(at: offset, in: bytes)
            offset = place?.value.upperBound ?? offset
            return place
        }
    }

    private static func place(at start: Int, in bytes: [UInt8]) -> Place? {
        bytes.withUnsafeBytes { bytes in
            var reader = ByteReader(UnsafeRawBufferPointer(rebasing: bytes[start...]))
            guard let key = try? reader.readRun(), case let keyEnd = start + reader.offset,
                let value = try? reader.readRun()
            else { return nil }
            let end = start + reader.offset
            return Place(start: start, key: keyEnd - key.count..<keyEnd, value: end - value.count..<end)
        }
    }

    private static func hash(of bytes: [UInt8]) -> ContentHash {
        places(in: bytes).reduce(into: .zero) { sum, place in
            sum += ContentHasher(seed: checksum(of: Array(bytes[place.start..<place.value.upperBound]))).finalize()
        }
    }
}

// Checkpoints.
extension Notes {
    var serials: [UInt64] { pages.map(\.serial) }

    /// Gives new serials to the pages that aren't among the stored chunks, and returns them.
    mutating func takeChanged(since stored: [UInt64], nextSerial: inout UInt64) -> [(serial: UInt64, bytes: [UInt8])] {
        if isEmpty { return [] }
        let stored = Set(stored)
        return pages.indices.filter { !stored.contains(pages[$0].serial) }.map { index in
            pages[index].serial = nextSerial
            nextSerial += 1
            return (pages[index].serial, pages[index].bytes)
        }
    }

    /// Adds the next stored page. The caller compares `content` after the last one.
    mutating func restore(_ bytes: [UInt8], serial: UInt64) {
        pages.append(Page(bytes: bytes, serial: serial))
        byteCount += bytes.count
        content += Self.hash(of: bytes)
    }
}
