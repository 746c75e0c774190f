package import StoragePorts

extension LogConsumer {
    /// What the consumer hasn't acknowledged, for people.
    package var debt: String {
        guard let floor, let unacknowledgedCount else { return "what consumer \(name) has acknowledged is not known" }
        return "consumer \(name) has not acknowledged \(unacknowledgedCount) records, from position \(floor) on"
    }
}
