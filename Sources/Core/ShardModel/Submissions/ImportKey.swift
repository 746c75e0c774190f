/// The beginning of the idempotency keys of an import's rows, by which a shard tells them from others.
package enum ImportKey {
    private static let prefix = "import-"
    private static let digitCount = 32

    /// - Parameter digest: of the rows, in lower-case hexadecimal
    package static func stem(digest: String) -> String { prefix + digest.prefix(digitCount) }

    package static func begins(_ key: some Collection<UInt8>) -> Bool {
        let digits = key.dropFirst(prefix.utf8.count).prefix(digitCount)
        return key.starts(with: prefix.utf8) && digits.count == digitCount
            && digits.allSatisfy { "0123456789abcdef".utf8.contains($0) }
    }
}
