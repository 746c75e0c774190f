import ShardModel

/// A leaderboard's data beside its entries, as bytes by sorted keys. `NoteKey` and `ValueNote` list the kinds.
///
/// Notes are packed into pages, and pages into books, so that an insertion moves little. Reading and writing are O(log n).
/// Invariant: no book and no page is empty, and keys ascend through all of them.
struct Notes {
    typealias Bytes = UnsafeRawBufferPointer
    fileprivate typealias Spot = (book: Int, page: Int)

    /// Where a key's note is, or would go. Valid until the notes change.
    struct Location {
        fileprivate let spot: Spot
        fileprivate let place: Range<Int>
        let value: Bytes?
    }

    private static let bookPageCountMax = 256

    private var books: [NoteBook] = []
    private(set) var pageCount = 0
    private(set) var byteCount = 0
    private(set) var content = ContentHash.zero
    /// No key begins with a higher byte. Runs have the highest letters, so leaderboards without any never search for them.
    private var letterMax: UInt8 = 0

    var isEmpty: Bool { books.isEmpty }
    var memoryBytes: Int { byteCount + pageCount * 192 }

    subscript(key: [UInt8]) -> [UInt8]? {
        get { read(key) { Array($0) } }
        set {
            key.withUnsafeBytes { key in
                guard let newValue else { return set(key, to: nil) }
                newValue.withUnsafeBytes { set(key, to: $0) }
            }
        }
    }

    /// Calls `body` with the value of a key, without a copy. Nil if there is none.
    func read<Result>(_ key: [UInt8], _ body: (Bytes) -> Result?) -> Result? {
        withExtendedLifetime(books) { key.withUnsafeBytes(value(of:)).flatMap(body) }
    }

    /// Valid until the notes change.
    func value(of key: Bytes) -> Bytes? { locate(key).value }

    func locate(_ key: Bytes) -> Location {
        if isEmpty { return Location(spot: (0, 0), place: 0..<0, value: nil) }
        let lead = NotePage.lead(of: key)
        let book = NoteBook.last(from: 0, through: books.count - 1) {
            books[$0].lead != lead ? books[$0].lead > lead : books[$0].pages[0].begins(after: key)
        }
        let page = books[book].page(withLead: lead) { books[book].pages[$0].begins(after: key) }
        let (place, value) = books[book].pages[page].find(key, lead: lead)
        return Location(spot: (book, page), place: place, value: value)
    }

    mutating func set(_ key: Bytes, to value: Bytes?) { set(key, to: value, at: locate(key)) }

    /// Writes a note, or removes it. Precondition: neither key nor value points into a page.
    mutating func set(_ key: Bytes, to value: Bytes?, at location: Location) {
        if value == nil, location.value == nil { return }
        if isEmpty { (books, pageCount) = ([NoteBook([NotePage([])])], 1) }
        letterMax = max(letterMax, key.first ?? 0)
        let (book, page) = location.spot
        var change = ContentHash(low: 0, high: 0)
        let growth = books[book].pages[page].set(key, to: value, at: location.place, content: &change)
        addToTotals(change, growth: growth, in: book)
        if growth != 0 { balance(at: location.spot) }
    }

    /// Calls `body` for the notes from a key on, in order, until it returns false.
    func forEach(from first: [UInt8], _ body: (_ key: Bytes, _ value: Bytes) -> Bool) {
        if isEmpty || first.first ?? 0 > letterMax { return }
        let location = first.withUnsafeBytes(locate)
        var (spot, start) = (Optional(location.spot), location.place.lowerBound)
        while let here = spot {
            let goesOn = books[here.book].pages[here.page].forEach(from: start) { key, value, _ in body(key, value) }
            (spot, start) = (goesOn ? self.spot(after: here) : nil, 0)
        }
    }

    func forEachNote(withPrefix prefix: [UInt8], _ body: (_ key: Bytes, _ value: Bytes) -> Void) {
        forEach(from: prefix) { key, value in
            guard key.starts(with: prefix) else { return false }
            body(key, value)
            return true
        }
    }

    func values(withPrefix prefix: [UInt8]) -> [[UInt8]] {
        var values: [[UInt8]] = []
        forEachNote(withPrefix: prefix) { _, value in values.append(Array(value)) }
        return values
    }

    func contains(prefix: [UInt8]) -> Bool {
        var isFound = false
        forEach(from: prefix) { key, _ in
            isFound = key.starts(with: prefix)
            return false
        }
        return isFound
    }

    func decoded<Value: ByteCoded>(_ key: [UInt8]) -> Value? { self[key].map { Note.value(validated: $0) } }

    /// Reads only the first and the last book with such notes.
    mutating func removeAll(withPrefix prefix: [UInt8]) {
        while let first = firstKey(from: prefix), first.starts(with: prefix) {
            let spot = first.withUnsafeBytes(locate).spot
            removeWholeBooks(withPrefix: prefix, after: spot.book)
            removeWholePages(withPrefix: prefix, after: spot)
            var range: Range<Int>?
            books[spot.book].pages[spot.page].forEach { key, _, place in
                if key.starts(with: prefix) { range = (range?.lowerBound ?? place.lowerBound)..<place.upperBound }
                return true
            }
            guard let range else { return }
            var change = ContentHash.zero
            books[spot.book].pages[spot.page].removeNotes(in: range, content: &change)
            addToTotals(change, growth: -range.count, in: spot.book)
            balance(at: spot)
        }
    }

    /// Removes the next books, as far as all their keys have the prefix.
    private mutating func removeWholeBooks(withPrefix prefix: [UInt8], after book: Int) {
        var (end, freed) = (book + 1, 0)
        while end + 1 < books.count, books[end + 1].pages[0].begins(with: prefix) {
            content -= books[end].content
            pageCount -= books[end].pages.count
            freed += books[end].byteCount
            end += 1
        }
        byteCount -= freed
        if freed >= Allocator.largeByteCount { Allocator.free(Array(books[book + 1..<end])) }
        books.removeSubrange(book + 1..<end)
    }

    /// The same for a book's next pages.
    private mutating func removeWholePages(withPrefix prefix: [UInt8], after spot: Spot) {
        var end = spot.page + 1
        for next in books[spot.book].pages.dropFirst(end + 1) {
            guard next.begins(with: prefix) else { break }
            let page = books[spot.book].pages[end]
            var change = ContentHash.zero
            change -= page.hash(of: page.bytes.indices)
            addToTotals(change, growth: -page.bytes.count, in: spot.book)
            end += 1
        }
        if end > spot.page + 1 { replace(spot.page + 1..<end, of: spot.book, with: []) }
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

    @inline(__always)
    private mutating func addToTotals(_ change: ContentHash, growth: Int, in book: Int) {
        content += change
        byteCount += growth
        books[book].content += change
        books[book].byteCount += growth
    }

    private func spot(after spot: Spot) -> Spot? {
        if spot.page + 1 < books[spot.book].pages.count { return (spot.book, spot.page + 1) }
        return spot.book + 1 < books.count ? (spot.book + 1, 0) : nil
    }

    /// Removes, splits or joins a page whose length has changed, and takes note of its lead.
    private mutating func balance(at spot: Spot) {
        let (book, page) = spot
        let (length, half) = (books[book].pages[page].bytes.count, NotePage.byteCountMax / 2)
        if length == 0 {
            replace(page..<page + 1, of: book, with: [])
        } else if length > NotePage.byteCountMax, let halves = books[book].pages[page].halves {
            replace(page..<page + 1, of: book, with: halves)
        } else if page > 0, length < half, length + books[book].pages[page - 1].bytes.count < half {
            let joined = NotePage(books[book].pages[page - 1].bytes + books[book].pages[page].bytes)
            replace(page - 1..<page + 1, of: book, with: [joined])
        } else {
            books[book].noteLead(ofPage: page)
        }
    }

    private mutating func replace(_ range: Range<Int>, of book: Int, with new: [NotePage]) {
        books[book].replace(range, with: new)
        pageCount += new.count - range.count
        let pages = books[book].pages
        if pages.isEmpty {
            books.remove(at: book)
        } else if pages.count > Self.bookPageCountMax {
            books.replaceSubrange(book...book, with: books[book].halves)
        }
    }
}

extension Notes {
    /// A search that only fetches memory, a step at a time. Valid until the notes change.
    struct Probe {
        let lead: UInt64
        fileprivate var spot: Spot = (0, 0)

        init(lead: UInt64) { self.lead = lead }

        enum Step: CaseIterable {
            case books, leads, page, notes

            static let allCases: [Step] = [.books, .leads, .page, .notes]
        }
    }

    /// Takes a step, and returns the memory that the next one reads.
    @inline(__always)
    func advance(_ probe: inout Probe, to step: Probe.Step) -> Prefetch.Elements? {
        guard pageCount > 0 else { return nil }
        let lead = probe.lead
        switch step {
        case .books: return Prefetch.Elements(of: books, count: 4)
        case .leads:
            probe.spot.book = NoteBook.last(from: 0, through: books.count - 1) { books[$0].lead > lead }
            return books[probe.spot.book].leads(near: lead)
        case .page:
            probe.spot.page = books[probe.spot.book].page(withLead: lead) { _ in false }
            return Prefetch.Elements(of: books[probe.spot.book].pages, from: probe.spot.page, count: 1)
        case .notes: return books[probe.spot.book].pages[probe.spot.page].memory(near: lead)
        }
    }
}

// Checkpoints.
extension Notes {
    var pages: some Sequence<NotePage> { books.lazy.flatMap { $0.pages } }
    var serials: [UInt64] { pages.map(\.serial) }

    /// Gives new serials to the pages that aren't among the stored chunks, and returns them.
    mutating func takeChanged(since stored: [UInt64], nextSerial: inout UInt64) -> [(serial: UInt64, bytes: [UInt8])] {
        if isEmpty { return [] }
        let stored = Set(stored)
        var changed: [(serial: UInt64, bytes: [UInt8])] = []
        for book in books.indices {
            for page in books[book].pages.indices where !stored.contains(books[book].pages[page].serial) {
                books[book].pages[page].serial = nextSerial
                changed.append((takeSerial(&nextSerial), books[book].pages[page].bytes))
            }
        }
        return changed
    }

    /// Adds the next stored page. The caller compares `content` after the last one.
    mutating func restore(_ bytes: [UInt8], serial: UInt64) {
        let page = NotePage(bytes, serial: serial)
        page.forEach { key, _, _ in
            letterMax = max(letterMax, key.first ?? 0)
            return true
        }
        if let count = books.last?.pages.count, count < Self.bookPageCountMax / 2 {
            books[books.count - 1].replace(count..<count, with: [page])
        } else {
            books.append(NoteBook([page]))
        }
        pageCount += 1
        addToTotals(page.hash(of: bytes.indices), growth: bytes.count, in: books.count - 1)
    }
}
