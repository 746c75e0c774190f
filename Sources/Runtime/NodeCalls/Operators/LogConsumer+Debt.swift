package import StoragePorts

extension LogConsumer {
    /// What the consumer hasn't acknowledged, for people.
    package var debt: String {
        guard let floor, let unacknowledgedCount else { return "the position of consumer \(name) is unknown" }
        return "consumer \(name) has not acknowledged \(unacknowledgedCount) records, from position \(floor) on"
    }
}
