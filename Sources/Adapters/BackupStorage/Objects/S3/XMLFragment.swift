/// Finds elements in the responses of S3 and STS, where none contains another of the same name.
///
/// FoundationXML would add libxml2 and ICU to every package for these few fields.
struct XMLFragment {
    let bytes: ArraySlice<UInt8>

    private static let entities = ["amp": "&", "lt": "<", "gt": ">", "quot": "\"", "apos": "'"]

    /// The text of the first element with this name.
    subscript(name: String) -> String? { elements(name).first?.text }

    /// The contents of all complete elements with this name, at any depth.
    func elements(_ name: String) -> [XMLFragment] {
        let (opening, closing) = (Array(name.utf8), Array("/\(name)".utf8))
        var found: [XMLFragment] = []
        var start: Int?
        var rest = bytes
        while let left = rest.firstIndex(of: UInt8(ascii: "<")),
            let right = rest[left...].firstIndex(of: UInt8(ascii: ">"))
        {
            let tag = bytes[(left + 1)..<right].prefix { $0 > 0x20 }
            if tag.elementsEqual(opening) {
                start = right + 1
            } else if let first = start, tag.elementsEqual(closing) {
                found.append(XMLFragment(bytes: bytes[first..<left]))
                start = nil
            }
            rest = bytes[right...]
        }
        return found
    }

    static func escape(_ text: String) -> String { text.replacing("&", with: "&amp;").replacing("<", with: "&lt;") }

    private var text: String {
        let parts = bytes.split(separator: UInt8(ascii: "&"), omittingEmptySubsequences: false)
        var result = String(decoding: parts[0], as: UTF8.self)
        for part in parts.dropFirst() {
            let name = part.prefix { $0 != UInt8(ascii: ";") }
            result += Self.resolve(String(decoding: name, as: UTF8.self))
            result += String(decoding: part.dropFirst(name.count + 1), as: UTF8.self)
        }
        return result
    }

    private static func resolve(_ entity: String) -> String {
        if let text = entities[entity] { return text }
        let number = entity.hasPrefix("#x") ? UInt32(entity.dropFirst(2), radix: 16) : UInt32(entity.dropFirst())
        guard let number, let scalar = Unicode.Scalar(number) else { return "&\(entity);" }
        return String(Character(scalar))
    }
}
