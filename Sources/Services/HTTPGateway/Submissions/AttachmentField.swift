import Formats
import ShardModel

/// The field `attachment` of a score: standard Base64, with or without padding.
enum AttachmentField {
    /// How much it may add to the limit of a body. Some JSON libraries escape `+` or `/`, which adds about a tenth to
    /// the Base64 of compressed data.
    static let bodyAllowance = 2 << 20

    private static let alphabet = Array("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/".utf8)
    private static let values: [UInt8] = (0...UInt8.max).map { UInt8(alphabet.firstIndex(of: $0) ?? 64) }

    static func read(_ text: JSONString, into batch: inout SubmissionBatch, isAllowed: Bool) throws(JSONError)
        -> Submission.Slice
    {
        if text.raw.isEmpty { return .absent }
        guard isAllowed else {
            throw JSONError(.invalidValue, "Send a score with an attachment by itself, to POST /v1/scores/update.")
        }
        guard let bytes = decode(text.decoded()) else {
            throw JSONError(.invalidValue, "An attachment must be standard Base64, without line breaks.")
        }
        guard bytes.count <= EntryAttachment.byteCountMax else {
            throw JSONError(
                .tooLong, "An attachment may have at most \(EntryAttachment.byteCountMax) bytes, not \(bytes.count).")
        }
        return batch.append(bytes)
    }

    /// The length of the field's text in a body. 0 if the body has none, or is malformed before its end.
    static func length(in body: UnsafeRawBufferPointer) -> Int {
        var scanner = JSONScanner(body)
        var isFirst = true
        do throws(JSONError) {
            try scanner.beginObject()
            while let name = try scanner.nextName(&isFirst) {
                if name.equals("attachment") { return try scanner.string().raw.count }
                try scanner.skipValue()
            }
            return 0
        } catch {
            return 0
        }
    }

    private static func decode(_ text: [UInt8]) -> [UInt8]? {
        var letters = text[...]
        for _ in 0..<2 where text.count % 4 == 0 && letters.last == UInt8(ascii: "=") { letters.removeLast() }
        guard letters.count % 4 != 1 else { return nil }
        var bytes: [UInt8] = []
        bytes.reserveCapacity(letters.count * 3 / 4)
        let table = values
        var (bits, bitCount): (UInt32, UInt32) = (0, 0)
        for letter in letters {
            let value = table[Int(letter)]
            guard value < 64 else { return nil }
            bits = bits << 6 | UInt32(value)
            bitCount += 6
            guard bitCount >= 8 else { continue }
            bitCount -= 8
            bytes.append(UInt8(truncatingIfNeeded: bits >> bitCount))
        }
        return bytes
    }
}
