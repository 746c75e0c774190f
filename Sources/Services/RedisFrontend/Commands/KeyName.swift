package import Leaderboards

// Redis keys are arbitrary bytes, while the id of a leaderboard is text. A key in UTF-8 is its own id. In any other
// key, each stray byte (one that isn't part of a character) becomes a character from U+10FE80 to U+10FEFF, a private
// range. Characters of that range in the key itself are treated as stray bytes, too. So every key has an id, no two
// keys share one, and a {tag} remains a tag.
extension LeaderboardKey {
    /// - Parameter name: the key as the client wrote it
    init(project: String, name: some Collection<UInt8>) {
        self.init(project: project, id: Self.id(of: name))
    }

    static func id(of name: some Collection<UInt8>) -> String {
        if !name.contains(firstByteOfStray), let id = String(validating: name, as: UTF8.self) { return id }
        let bytes = Array(name)
        var id = String.UnicodeScalarView()
        var index = 0
        while index < bytes.count {
            if let scalar = scalar(at: index, of: bytes), !strays.contains(scalar.value) {
                id.append(scalar)
                index += String(scalar).utf8.count
            } else {
                id.append(Unicode.Scalar(strays.lowerBound - 0x80 + UInt32(bytes[index]))!)
                index += 1
            }
        }
        return String(id)
    }

    /// The key as clients write it.
    package var name: [UInt8] {
        guard id.utf8.contains(Self.firstByteOfStray) else { return Array(id.utf8) }
        var bytes: [UInt8] = []
        for scalar in id.unicodeScalars {
            if Self.strays.contains(scalar.value) {
                bytes.append(UInt8(scalar.value - Self.strays.lowerBound + 0x80))
            } else {
                bytes += String(scalar).utf8
            }
        }
        return bytes
    }

    /// Stand for the bytes 0x80 to 0xFF.
    private static var strays: ClosedRange<UInt32> { 0x10FE80...0x10FEFF }
    /// In UTF-8 it starts only the characters from U+100000 on.
    private static var firstByteOfStray: UInt8 { 0xF4 }

    /// The character at `index`; nil if the bytes there aren't valid UTF-8.
    private static func scalar(at index: Int, of bytes: [UInt8]) -> Unicode.Scalar? {
        var decoder = UTF8()
        var rest = bytes[index...].makeIterator()
        return if case .scalarValue(let scalar) = decoder.decode(&rest) { scalar } else { nil }
    }
}
