extension ReplyWriter {
    /// A score that is a 64-bit integer, with all its digits.
    ///
    /// Clients convert a double of version 3 to their own double type. If that would change the value, it's sent as a
    /// bulk string as in version 2: clients that expect a double accept that, and the others get the exact value.
    package mutating func integerScore(_ value: Int64) {
        if version == .v3, Int64(exactly: Double(value)) == value { return header(",", value) }
        bulk(String(value))
    }
}
