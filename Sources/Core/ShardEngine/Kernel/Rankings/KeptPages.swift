/// A cache of encoded pages from both ends of a board, valid until an entry near an end changes.
///
/// The first page of a large board is requested all the time but rarely changes: only submissions near the top affect
/// it. Encoding a hundred rows takes a hundred times as long as a command.
package struct KeptPages {
    /// A page and its format.
    package struct Key: Hashable, Sendable {
        package let first: Int
        package let last: Int
        package let isDescending: Bool
        package let format: UInt8

        /// - Parameter format: a number chosen by the front end
        package init(first: Int, last: Int, isDescending: Bool, format: UInt8) {
            self.first = first
            self.last = last
            self.isDescending = isDescending
            self.format = format
        }
    }

    private static let countMax = 8
    private static let byteCountMax = 1 << 16

    private var version: UInt64 = 0
    private var pages: [(key: Key, bytes: [UInt8])] = []
    private(set) var byteCount = 0

    func page(_ key: Key, version: UInt64) -> [UInt8]? {
        guard version == self.version else { return nil }
        return pages.first { $0.key == key }?.bytes
    }

    mutating func keep(_ bytes: [UInt8], as key: Key, version: UInt64) {
        if version != self.version || pages.count >= Self.countMax { self = KeptPages() }
        self.version = version
        guard bytes.count <= Self.byteCountMax else { return }
        pages.append((key, bytes))
        byteCount += bytes.count
    }
}
