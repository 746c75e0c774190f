internal import Glibc

/// Reads text files as people save them: in UTF-8 or UTF-16, with or without a byte order mark, and with any line ends.
package enum TextFile {
    /// Settings, keys and tokens are never longer than this.
    package static let byteCountMax = 16 << 20

    /// The file's text, with `\n` as line end.
    package static func read(_ path: String) throws(TextFileError) -> String {
        try text(of: try bytes(of: path), from: path)
    }

    package static func bytes(of path: String) throws(TextFileError) -> [UInt8] {
        if let problem = LocalPath.problem(path) { throw TextFileError("\(path) \(problem)") }
        let file = open(path, O_RDONLY | O_CLOEXEC)
        guard file >= 0 else { throw TextFileError("\(path) can't be read: \(String(cString: strerror(errno)))") }
        defer { close(file) }
        var bytes: [UInt8] = []
        var part = [UInt8](repeating: 0, count: 1 << 16)
        while true {
            let count = Glibc.read(file, &part, part.count)
            if count == 0 { return bytes }
            if count < 0, errno == EINTR { continue }
            guard count > 0 else { throw TextFileError("\(path) can't be read: \(String(cString: strerror(errno)))") }
            bytes += part[..<count]
            guard bytes.count <= byteCountMax else { throw TextFileError("\(path) is too long") }
        }
    }

    /// - Parameter source: name of the source, for the error
    package static func text(of bytes: [UInt8], from source: String) throws(TextFileError) -> String {
        guard let text = decoded(bytes) else {
            let valid = String(decoding: bytes, as: UTF8.self).prefix { $0 != "\u{FFFD}" }
            let line = valid.count { $0.isNewline } + 1
            throw TextFileError(
                "\(source), line \(line): isn't UTF-8. Save the file as UTF-8; it may be in an older encoding, such as Windows-1252"
            )
        }
        guard text.utf8.contains(0x0D) else { return text }
        // \r\n is a single Character in Swift, so splitting at \n wouldn't find it.
        return text.replacing("\r\n", with: "\n").replacing("\r", with: "\n")
    }

    /// Nil if the bytes are neither UTF-8 nor UTF-16.
    private static func decoded(_ bytes: [UInt8]) -> String? {
        if bytes.starts(with: [0xEF, 0xBB, 0xBF]) { return String(validating: bytes.dropFirst(3), as: UTF8.self) }
        if bytes.starts(with: [0xFF, 0xFE]) { return utf16(bytes.dropFirst(2), low: 0) }
        if bytes.starts(with: [0xFE, 0xFF]) { return utf16(bytes.dropFirst(2), low: 1) }
        // Text has no zero bytes, so a zero among the first two means UTF-16 without a byte order mark.
        if bytes.count > 1, bytes[0] != 0, bytes[1] == 0 { return utf16(bytes[...], low: 0) }
        if bytes.count > 1, bytes[0] == 0, bytes[1] != 0 { return utf16(bytes[...], low: 1) }
        return String(validating: bytes, as: UTF8.self)
    }

    /// - Parameter low: index of the low byte in each pair
    private static func utf16(_ bytes: ArraySlice<UInt8>, low: Int) -> String? {
        guard bytes.count.isMultiple(of: 2) else { return nil }
        let units = stride(from: bytes.startIndex, to: bytes.endIndex, by: 2).map {
            UInt16(bytes[$0 + low]) | UInt16(bytes[$0 + 1 - low]) << 8
        }
        return String(validating: units, as: UTF16.self)
    }
}

/// Why a text file can't be used, with line and remedy.
package struct TextFileError: Error, CustomStringConvertible {
    package let description: String

    init(_ description: String) { self.description = description }
}
