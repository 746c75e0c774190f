/// The address of an object store: `s3://bucket/path` or a directory.
package enum ObjectLocation: Hashable, Sendable, CustomStringConvertible {
    /// `prefix` is empty or ends with a slash.
    case s3(bucket: String, prefix: String)
    case directory(String)

    package init(_ text: String) throws(ObjectStoreError) {
        guard text.hasPrefix("s3://") else {
            // A mistyped URL must not become a local directory.
            guard !text.isEmpty, !text.prefix(while: { $0 != "/" }).contains(where: { $0 == ":" }) else {
                throw .refused("expected s3://bucket/path or a directory")
            }
            self = .directory(text)
            return
        }
        let bucket = text.dropFirst(5).prefix { $0 != "/" }
        guard (3...63).contains(bucket.count),
            bucket.allSatisfy({ $0.isASCII && ($0.isLetter || $0.isNumber || "-._".contains($0)) })
        else { throw .refused("a bucket name has 3 to 63 letters, digits, hyphens or dots") }
        let parts = text.dropFirst(5 + bucket.count).split(separator: "/")
        guard !parts.contains(where: { $0 == "." || $0 == ".." }), !text.contains(where: { $0 == "?" }) else {
            throw .refused("the path in a bucket can't contain '.', '..' or a query")
        }
        self = .s3(bucket: String(bucket), prefix: parts.map { "\($0)/" }.joined())
    }

    package var description: String {
        switch self {
        case .s3(let bucket, let prefix): "s3://" + String("\(bucket)/\(prefix)".dropLast())
        case .directory(let path): path
        }
    }
}
