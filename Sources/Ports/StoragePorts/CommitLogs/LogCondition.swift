/// The state of a shared log, as far as it is known.
package struct LogCondition: Hashable, Sendable {
    package struct Replica: Hashable, Sendable {
        package var name: String
        /// The replica has all records of the leader.
        package var isCurrent: Bool
        /// The replica answers the leader and lacks only its latest records, as one of three usually does under load.
        package var isCloseBehind: Bool

        /// The replica is offline or far behind.
        package var isMissing: Bool { !isCurrent && !isCloseBehind }

        package init(name: String, isCurrent: Bool, isCloseBehind: Bool = false) {
            self.name = name
            self.isCurrent = isCurrent
            self.isCloseBehind = isCloseBehind
        }
    }

    package var name: String
    /// Nil if there is no leader or it isn't known.
    package var leader: String?
    package var recordCount: UInt64?
    package var byteCount: UInt64?
    /// The log's size limit.
    package var byteCountMax: UInt64?
    /// Includes the leader.
    package var replicas: [Replica] = []
    package var consumers: [LogConsumer] = []
    /// Why the consumers aren't known. Then the log isn't truncated.
    package var consumersProblem: String?
    /// Why the state isn't known.
    package var problem: String?

    package init(name: String) { self.name = name }
}
