import NameRules
import ShardModel

/// The key of a profile's note. These are the notes of profiles, so never reuse a number:
///
///   0x80, the id, 0                        a `StoredName`
///   0x81 to 0x83, a UUID's 16 bytes        the same, for ids of a `UUIDForm`
///   0x88, the search key, 0, a reference   empty: the search index
///   0x89, the name's hash, a reference     empty: the uniqueness index
///   0x8A, the profile's key                the hashes of names that were reset
///   0xC3, the profile's key                its `ProfileFields`
///   0xC4, the profile's key                empty: the index of anonymous players
///
/// A *reference* is the profile's key, or only its `stem` while no other key begins with that.
struct ProfileKey {
    let bytes: [UInt8]

    static let tags: Range<UInt8> = 0x80..<0x88
    static let searchTag: UInt8 = 0x88
    static let detailsTag: UInt8 = 0xC3
    static let anonymityTag: UInt8 = 0xC4
    private static let plainTag: UInt8 = 0x80

    init(bytes: [UInt8]) { self.bytes = bytes }

    init(user: [UInt8]) {
        for form in UUIDForm.all where user.count == form.namespace.count + UUIDForm.length {
            guard let packed = form.packed(user) else { continue }
            bytes = packed
            return
        }
        bytes = [Self.plainTag] + user + [0]
    }

    /// For each form of id, the least key of an id that begins with `prefix`.
    static func lowerBounds(ofPrefix prefix: [UInt8]) -> [[UInt8]] {
        [[plainTag] + prefix] + UUIDForm.all.compactMap { $0.packed(prefix) }
    }

    var user: [UInt8] {
        guard let form = UUIDForm.all.first(where: { $0.tag == bytes.first }) else {
            return Array(bytes.dropFirst().dropLast())
        }
        return form.unpacked(bytes.dropFirst())
    }

    /// Enough of the key to tell random ids apart. All keys that begin with a stem have that stem.
    var stem: [UInt8] {
        guard bytes.first == Self.plainTag else { return Array(bytes.prefix(5)) }
        guard bytes.dropFirst().first == UInt8(ascii: "_") else { return Array(bytes.prefix(7)) }
        // The ids of a login provider have a common namespace.
        return Array(bytes.prefix((bytes.firstIndex(of: UInt8(ascii: ":")) ?? bytes.count) + 7))
    }

    var resets: [UInt8] { [0x8A] + bytes }
    var details: [UInt8] { [Self.detailsTag] + bytes }
    var anonymity: [UInt8] { [Self.anonymityTag] + bytes }
}

/// The value of a profile's note: the name's hash, a byte 1 if it is from metadata, and the name. A 0 and the search key
/// follow, unless that is just the name with its ASCII letters in lowercase.
struct StoredName {
    let text: String
    let isFromMetadata: Bool
    /// Stored, because another version of ICU could compute other keys and so leave an erased name in the indexes.
    let indexed: IndexedName

    var bytes: [UInt8] {
        var bytes = indexed.hash
        if isFromMetadata { bytes.append(1) }
        bytes += text.utf8
        if indexed.searchKey != Self.impliedSearchKey(of: text) { bytes += [0] + indexed.searchKey }
        return bytes
    }

    private static func impliedSearchKey(of text: String) -> [UInt8] {
        text.utf8.map { (UInt8(ascii: "A")...UInt8(ascii: "Z")).contains($0) ? $0 | 0x20 : $0 }
    }
}

extension StoredName {
    init(bytes: [UInt8]) {
        let rest = bytes.dropFirst(IndexedName.hashByteCount)
        isFromMetadata = rest.first == 1
        let name = rest.dropFirst(isFromMetadata ? 1 : 0).prefix { $0 != 0 }
        text = String(decoding: name, as: UTF8.self)
        let searchKey = bytes.dropFirst(name.endIndex + 1)
        indexed = IndexedName(
            hash: Array(bytes.prefix(IndexedName.hashByteCount)),
            searchKey: name.endIndex == bytes.count ? Self.impliedSearchKey(of: text) : Array(searchKey))
    }

    /// Only the name, without a copy.
    static func text(in bytes: Notes.Bytes) -> Notes.Bytes {
        let rest = bytes.dropFirst(IndexedName.hashByteCount)
        return Notes.Bytes(rebasing: rest.dropFirst(rest.first == 1 ? 1 : 0).prefix { $0 != 0 })
    }

    /// Nil if today's rules refuse the name.
    var nickname: Nickname? { try? Nickname(text) }
}

/// The place of a name in both indexes.
struct IndexedName {
    static let hashByteCount = 4

    /// Of the skeleton.
    let hash: [UInt8]
    let searchKey: [UInt8]

    private var searchPrefix: [UInt8] { [ProfileKey.searchTag] + searchKey + [0] }
    var uniquenessPrefix: [UInt8] { [0x89] + hash }

    func additions(_ reference: [UInt8]) -> [DirectoryNote] { keys(reference).map { DirectoryNote($0, []) } }
    func removals(_ reference: [UInt8]) -> [DirectoryNote] { keys(reference).map { DirectoryNote($0, nil) } }

    private func keys(_ reference: [UInt8]) -> [[UInt8]] { [searchPrefix + reference, uniquenessPrefix + reference] }
}

extension IndexedName {
    init(_ name: Nickname) {
        self.init(hash: Array(IDHash(of: name.skeleton).encoded.prefix(Self.hashByteCount)), searchKey: name.searchKey)
    }
}

/// A way to write a UUID as an id. Packing keeps the order of such ids.
private struct UUIDForm: Sendable {
    static let length = 36
    static let all = [
        UUIDForm(tag: 0x81, namespace: [], ten: UInt8(ascii: "a")),
        UUIDForm(tag: 0x82, namespace: [], ten: UInt8(ascii: "A")),
        UUIDForm(tag: 0x83, namespace: Array("_guest:".utf8), ten: UInt8(ascii: "a")),
    ]

    let tag: UInt8
    let namespace: [UInt8]
    /// The digit for 10.
    let ten: UInt8

    /// Nil unless the text is such an id, or the beginning of one.
    func packed(_ text: [UInt8]) -> [UInt8]? {
        guard text.count <= namespace.count + Self.length, namespace.starts(with: text.prefix(namespace.count)) else {
            return nil
        }
        var (bytes, isHigh) = ([tag], true)
        bytes.reserveCapacity(17)
        for (index, character) in text.dropFirst(namespace.count).enumerated() {
            if Self.hasHyphen(at: index) {
                guard character == UInt8(ascii: "-") else { return nil }
                continue
            }
            let (digit, letter) = (character &- UInt8(ascii: "0"), character &- ten)
            guard digit < 10 || letter < 6 else { return nil }
            let nibble = digit < 10 ? digit : letter + 10
            if isHigh { bytes.append(nibble << 4) } else { bytes[bytes.count - 1] |= nibble }
            isHigh.toggle()
        }
        return bytes
    }

    func unpacked(_ bytes: ArraySlice<UInt8>) -> [UInt8] {
        var text = namespace
        for byte in bytes {
            if Self.hasHyphen(at: text.count - namespace.count) { text.append(UInt8(ascii: "-")) }
            text += [digit(byte >> 4), digit(byte & 15)]
        }
        return text
    }

    private func digit(_ nibble: UInt8) -> UInt8 { nibble < 10 ? UInt8(ascii: "0") + nibble : ten + (nibble - 10) }
    private static func hasHyphen(at index: Int) -> Bool { (8...23).contains(index) && index % 5 == 3 }
}
