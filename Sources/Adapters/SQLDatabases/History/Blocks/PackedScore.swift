internal import Cryptography
internal import EventHistories
internal import Events
internal import Leaderboards
internal import ShardModel

/// A score event, split into the parts that a `ScoreBlock` stores.
struct PackedScore: Sendable {
    var place: EventPlace
    var id: EventID
    var at: Timestamp
    var leaderboard: [UInt8]
    var member: PackedMember
    var details: PackedDetails

    var document: EventDocument {
        var document = EventDocument(
            id: id.description, type: id.type, at: at, leaderboard: String(decoding: leaderboard, as: UTF8.self),
            user: member.text, details: details.text)
        document.hiddenMark = id.hiddenMark(at: at)
        return document
    }

    var placed: PlacedEvent { (place, document) }

    func isOn(_ leaderboard: String) -> Bool { self.leaderboard.elementsEqual(leaderboard.utf8) }
}

typealias PlacedEvent = (place: EventPlace, event: EventDocument)

/// A player's id in UTF-8 or, for a lower-case UUID, as the byte 255 and 16 more: compression can't shorten UUIDs.
struct PackedMember: Hashable, Sendable {
    private(set) var bytes: ArraySlice<UInt8>

    private static let hyphens = [8, 13, 18, 23]
    private static let hyphen = UInt8(ascii: "-")
    /// The value of each byte as a digit, or 255.
    private static let digits = (0...UInt8.max).map { UInt8(Array("0123456789abcdef".utf8).firstIndex(of: $0) ?? 255) }

    init(bytes: ArraySlice<UInt8>) { self.bytes = bytes }

    /// - Parameter text: as in `EventDocument`
    init(_ text: String) {
        bytes = []
        replace(with: Array(text.utf8))
    }

    /// Becomes another player, in the same memory.
    mutating func replace(with text: [UInt8]) {
        if let uuid = Self.uuid(text) {
            unsafe withUnsafeBytes(of: uuid) { unsafe bytes.replaceSubrange(bytes.indices, with: $0) }
        } else {
            bytes.replaceSubrange(bytes.indices, with: text)
        }
    }

    private static func uuid(_ text: [UInt8]) -> InlineArray<17, UInt8>? {
        guard text.count == 36 else { return nil }
        var (uuid, read, all) = (InlineArray<17, UInt8>(repeating: 255), 0, UInt8(0))
        let digits = digits
        for place in 1..<uuid.count {
            if read == 8 || read == 13 || read == 18 || read == 23 {
                guard text[read] == hyphen else { return nil }
                read += 1
            }
            let (high, low) = (digits[Int(text[read])], digits[Int(text[read + 1])])
            (uuid[place], all, read) = (high << 4 | low, all | high | low, read + 2)
        }
        return all < 16 ? uuid : nil
    }

    var text: String {
        guard bytes.first == 255, bytes.count == 17 else { return String(decoding: bytes, as: UTF8.self) }
        var digits = Array(Array(bytes.dropFirst()).hexadecimal.utf8)
        for index in Self.hyphens { digits.insert(Self.hyphen, at: index) }
        return String(decoding: digits, as: UTF8.self)
    }

    /// The key in a `PlayerIndex`: 64-bit FNV-1a, folded. It is stored, so it must never change.
    var key: UInt32 {
        var hash: UInt64 = 0xCBF2_9CE4_8422_2325
        for byte in bytes { hash = (hash ^ UInt64(byte)) &* 0x100_0000_01B3 }
        return UInt32(truncatingIfNeeded: hash ^ (hash >> 32))
    }
}
