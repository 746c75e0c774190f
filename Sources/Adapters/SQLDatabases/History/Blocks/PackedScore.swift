internal import Cryptography
internal import EventDocuments
internal import Feeds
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

extension PackedScore {
    /// Nil unless the event is a score.
    init?(_ event: FeedEvent, at place: EventPlace) {
        guard event.type.isScore, let user = event.user else { return nil }
        self.init(
            place: place, id: event.id, at: event.at, leaderboard: Array(event.key.id.utf8),
            member: PackedMember(EventDocument.text(of: user)),
            details: PackedDetails(EventDocument.details(of: event)))
    }
}

/// A player's id in UTF-8 or, for a lower-case UUID, as the byte 255 and 16 more: compression can't shorten UUIDs.
struct PackedMember: Hashable, Sendable {
    let bytes: ArraySlice<UInt8>

    private static let hyphens = [8, 13, 18, 23]
    private static let hyphen = UInt8(ascii: "-")

    init(bytes: ArraySlice<UInt8>) { self.bytes = bytes }

    /// - Parameter text: as in `EventDocument`
    init(_ text: String) {
        let plain = Array(text.utf8)
        if plain.count == 36, Self.hyphens.allSatisfy({ plain[$0] == Self.hyphen }),
            let uuid = [UInt8](hexadecimal: plain.filter { $0 != Self.hyphen }), uuid.count == 16
        {
            bytes = ArraySlice([255] + uuid)
        } else {
            bytes = plain[...]
        }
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
