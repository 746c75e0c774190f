extension Reply {
    /// Begins the error for a write that the log may have lost. Its code is the generic `ERR`, so clients recognize it by
    /// this prefix, also from older nodes. It is part of the wire format.
    package static let outcomeUnknownPrefix = "ERR the log failed, so the command may or may not have taken effect: "

    /// Whether the server rejected this command itself, as opposed to failing or denying the client.
    package var isRejection: Bool {
        guard case .error(let text) = self else { return false }
        return text.hasPrefix("ERR") && !text.hasPrefix(Self.outcomeUnknownPrefix)
    }
}
