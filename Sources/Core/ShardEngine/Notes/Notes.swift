import ShardModel

/// A leaderboard's data beside its entries, as bytes by sorted keys. `NoteKey` and `ValueNote` list the kinds.
///
/// Notes are packed into pages, and pages into books, so that an insertion moves little. Reading and writing are O(log n).
/// Invariant: no book and no page is empty, and keys ascend through all of them.
struct Notes {
    typealias Bytes = UnsafeRawBufferPointer
    private typealias Spot = (book: Int, page: Int)

    private static let bookPageCountMax = 256

    private var books: [[NotePage]] = []
    private(set) var pageCount = 0
    private(set) var byteCount = 0
    private(set) var content = ContentHash.zero

    var isEmpty: Bool { books.isEmpty }
    var memoryBytes: Int { byteCount + pageCount * 192 }

    subscript(key: [UInt8]) -> [UInt8]? {
        get { read(key) { Array($0) } }
        set {
            if isEmpty { (books, pageCount) = ([[NotePage([])]], 1) }
            var writer = ByteWriter(capacity: key.count + (newValue?.count ?? 0) + 16)
            if let newValue {
                writer.writeRun(key)
                writer.writeRun(newValue)
            }
            let spot = key.withUnsafeBytes(spot(of:))
            let place = key.withUnsafeBytes { books[spot.book][spot.page].place(of: $0) }
            replace(place, at: spot, with: writer.bytes)
        }
    }

    /// Calls `body` with the value of a key, without a copy. Nil if there is none.
    func read<Result>(_ key: [UInt8], _ body: (Bytes) -> Result?) -> Result? {
        var result: Result?
        forEach(from: key) { found, value in
            if found.elementsEqual(key) { result = body(value) }
            return false
        }
        return result
    }

    /// Calls `body` for the notes from a key on, in order, until it returns false.
    func forEach(from first: [UInt8], _ body: (_ key: Bytes, _ value: Bytes) -> Bool) {
        if isEmpty { return }
        first.withUnsafeBytes { first in
            var (spot, hasBegun) = (Optional(spot(of: first)), false)
            while let here = spot {
                let goesOn = books[here.book][here.page].forEach { key, value, _ in
                    if !hasBegun, NotePage.precedes(key, first) { return true }
                    hasBegun = true
                    return body(key, value)
                }
                spot = goesOn ? self.spot(after: here) : nil
            }
        }
    }

    func values(withPrefix prefix: [UInt8]) -> [[UInt8]] {
        var values: [[UInt8]] = []
        forEach(from: prefix) { key, value in
            guard key.starts(with: prefix) else { return false }
            values.append(Array(value))
            return true
        }
        return values
    }

    /// A page at a time.
    mutating func removeAll(withPrefix prefix: [UInt8]) {
        while let first = firstKey(from: prefix), first.starts(with: prefix) {
            let spot = first.withUnsafeBytes(spot(of:))
            var range: Range<Int>?
            books[spot.book][spot.page].forEach { key, _, place in
                if key.starts(with: prefix) { range = (range?.lowerBound ?? place.lowerBound)..<place.upperBound }
                return true
            }
            guard let range else { return }
            replace(range, at: spot, with: [])
        }
    }

    func firstKey(from first: [UInt8]) -> [UInt8]? {
        var found: [UInt8]?
        forEach(from: first) { key, _ in
            found = Array(key)
            return false
        }
        return found
    }

    // MARK: Pages

    /// The last page that begins with a key up to this one, or the first.
    private func spot(of key: Bytes) -> Spot {
        func last(of count: Int, isAfter: (Int) -> Bool) -> Int {
            var (low, high) = (0, count - 1)
            while low < high {
                let middle = (low + high + 1) / 2
                if isAfter(middle) { high = middle - 1 } else { low = middle }
            }
            return low
        }
        let book = last(of: books.count) { books[$0][0].begins(after: key) }
        return books[book].withUnsafeBufferPointer { pages in
            (book, last(of: pages.count) { pages[$0].begins(after: key) })
        }
    }

    private func spot(after spot: Spot) -> Spot? {
        if spot.page + 1 < books[spot.book].count { return (spot.book, spot.page + 1) }
        return spot.book + 1 < books.count ? (spot.book + 1, 0) : nil
    }

    private mutating func replace(_ range: Range<Int>, at spot: Spot, with new: [UInt8]) {
        let (book, page) = spot
        content -= books[book][page].hash(of: range)
        books[book][page].replace(range, with: new)
        content += books[book][page].hash(of: range.lowerBound..<range.lowerBound + new.count)
        byteCount += new.count - range.count

        let (before, length) = (books[book].count, books[book][page].bytes.count)
        if length == 0 {
            books[book].remove(at: page)
        } else if let halves = books[book][page].halves {
            books[book].replaceSubrange(page...page, with: halves)
        } else if page > 0, length + books[book][page - 1].bytes.count < NotePage.byteCountMax / 2 {
            let joined = NotePage(books[book][page - 1].bytes + books[book][page].bytes)
            books[book].replaceSubrange((page - 1)...page, with: [joined])
        }
        let count = books[book].count
        pageCount += count - before
        if count == 0 {
            books.remove(at: book)
        } else if count > Self.bookPageCountMax {
            let pages = books[book]
            books.replaceSubrange(book...book, with: [Array(pages[..<(count / 2)]), Array(pages[(count / 2)...])])
        }
    }
}

// Checkpoints.
extension Notes {
    var pages: some Sequence<NotePage> { books.joined() }
    var serials: [UInt64] { pages.map(\.serial) }

    /// Gives new serials to the pages that aren't among the stored chunks, and returns them.
    mutating func takeChanged(since stored: [UInt64], nextSerial: inout UInt64) -> [(serial: UInt64, bytes: [UInt8])] {
        if isEmpty { return [] }
        let stored = Set(stored)
        var changed: [(serial: UInt64, bytes: [UInt8])] = []
        for book in books.indices {
            for page in books[book].indices where !stored.contains(books[book][page].serial) {
                books[book][page].serial = nextSerial
                changed.append((nextSerial, books[book][page].bytes))
                nextSerial += 1
            }
        }
        return changed
    }

    /// Adds the next stored page. The caller compares `content` after the last one.
    mutating func restore(_ bytes: [UInt8], serial: UInt64) {
        let page = NotePage(bytes, serial: serial)
        if books.last?.count ?? .max >= Self.bookPageCountMax / 2 { books.append([]) }
        books[books.count - 1].append(page)
        pageCount += 1
        byteCount += bytes.count
        content += page.hash(of: bytes.indices)
    }
}
