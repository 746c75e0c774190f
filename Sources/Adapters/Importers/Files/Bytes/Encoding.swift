import Formats
import Glibc

extension ByteStream {
    /// The text in UTF-8, without a byte order mark. Unicode's encodings are recognized. Code pages must be named, since a
    /// wrong guess would change names unnoticed.
    func decoded(from encoding: String?) throws -> ByteStream {
        let converter = try (wideEncoding(of: Array(peek(4))) ?? encoding).map { try Converter(from: $0) }
        var line = 1
        let text = ByteStream { [self] in
            let input = try peek(Self.chunkByteCount)
            if input.isEmpty { return converter?.flush() }
            // A character that is cut or invalid ends this chunk, and begins the next.
            let (count, output) = input.withUnsafeBytes { converter?.convert($0) ?? validPrefix(of: $0) }
            guard count > 0 else { throw invalid(line: line, converter?.encoding) }
            consume(count)
            line += output.withUnsafeBytes { Int($0.reduce(UInt32(0)) { $0 &+ ($1 == 10 ? 1 : 0) }) }
            return output
        }
        if try text.peek(3) == [0xEF, 0xBB, 0xBF] { text.consume(3) }
        return text
    }
}

private func invalid(line: Int, _ encoding: String?) -> ImportProblem {
    if let encoding { return ImportProblem("Line \(line) isn't \(encoding).") }
    return ImportProblem(
        "Name the file's encoding, such as --encoding windows-1252.", inDashboard: "Choose its encoding."
    ).prefixed("Line \(line) isn't UTF-8. ")
}

private func validPrefix(of bytes: UnsafeRawBufferPointer) -> (readCount: Int, text: [UInt8]) {
    var count = bytes.reduce(0, |) < 0x80 ? bytes.count : 0
    while count < bytes.count, let length = bytes[count] < 0x80 ? 1 : utf8Length(bytes, at: count) { count += length }
    return (count, Array(UnsafeRawBufferPointer(rebasing: bytes[..<count])))
}

private func wideEncoding(of bytes: [UInt8]) -> String? {
    guard bytes.count >= 4 else { return nil }
    return switch (bytes[0], bytes[1], bytes[2], bytes[3]) {
    case (_, _, 0, 0): "UTF-32LE"
    case (0, 0, _, _): "UTF-32BE"
    case (0xFF, 0xFE, _, _), (_, 0, _, 0): "UTF-16LE"
    case (0xFE, 0xFF, _, _), (0, _, 0, _): "UTF-16BE"
    default: nil
    }
}

private final class Converter {
    let encoding: String
    private let handle: iconv_t

    init(from encoding: String) throws {
        guard let handle = iconv_open("UTF-8", encoding), Int(bitPattern: handle) != -1 else {
            throw ImportProblem("This machine doesn't know the encoding \(encoding): see iconv --list.")
        }
        (self.encoding, self.handle) = (encoding, handle)
    }

    deinit { iconv_close(handle) }

    /// Converts as much as is valid and fits into a chunk.
    func convert(_ bytes: UnsafeRawBufferPointer) -> (readCount: Int, text: [UInt8]) {
        var input = UnsafeMutablePointer(mutating: bytes.baseAddress?.assumingMemoryBound(to: CChar.self))
        var (left, room) = (bytes.count, ByteStream.chunkByteCount)
        var text = [UInt8](repeating: 0, count: room)
        text.withUnsafeMutableBytes {
            var output = $0.baseAddress?.assumingMemoryBound(to: CChar.self)
            _ = iconv(handle, &input, &left, &output, &room)
        }
        text.removeLast(room)
        return (bytes.count - left, text)
    }

    /// Some encodings hold their last letter back until a call without input.
    func flush() -> [UInt8]? {
        let text = convert(UnsafeRawBufferPointer(start: nil, count: 0)).text
        return text.isEmpty ? nil : text
    }
}
