import Formats
import ShardModel

extension UploadPart {
    /// Adds a submission in JSON, or its error. Returns false if the line is blank.
    mutating func read(object bytes: UnsafeRawBufferPointer, line: UInt64) -> Bool {
        var scanner = JSONScanner(bytes)
        scanner.skipSpace()
        if scanner.take(UploadLayout.recordSeparator) { scanner.skipSpace() }
        if scanner.offset == bytes.count { return false }
        let byteCount = batch.bytes.count
        let start = scanner.offset
        do {
            var submission = try reader.read(&scanner, into: &batch)
            try scanner.finish()
            submission.line = line
            batch.submissions.append(submission)
        } catch {
            batch.bytes.removeLast(batch.bytes.count - byteCount)
            reader = SubmissionReader()
            refuse(line, advised(error, UnsafeRawBufferPointer(rebasing: bytes[start...])))
        }
        return true
    }
}

/// Adds advice to the error if the line looks like CSV.
private func advised(_ error: JSONError, _ line: UnsafeRawBufferPointer) -> JSONError {
    guard error.field.isEmpty, let first = line.first,
        ![UInt8(ascii: "{"), UInt8(ascii: "["), UInt8(ascii: "/")].contains(first),
        line.contains(where: { $0 == UInt8(ascii: ",") || $0 == UInt8(ascii: ";") || $0 == UInt8(ascii: "\t") })
    else { return error }
    var error = error
    error.message +=
        " \(quotation(of: line)) looks like CSV: send it with Content-Type: text/csv."
    return error
}
