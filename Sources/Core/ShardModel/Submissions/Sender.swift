/// The player and the address whose storage shares pay for a change.
package struct Sender: Hashable, FieldCoded {
    package let user: [UInt8]
    /// Stands for an IPv4 address or an IPv6 /48. It is personal data, so it must not reach the log.
    package let network: UInt64

    package init(user: [UInt8], network: UInt64) {
        self.user = user
        self.network = network
    }

    package static let layout = Layout(Self.init, .bytes(\.user), .fixed(\.network))
}

extension SubmissionBatch {
    package var sender: Sender? {
        guard let network, let first = submissions.first else { return nil }
        return Sender(user: Array(text(first.user)), network: network)
    }
}
