/// How far a feed's reader is.
package struct FeedStatus: Hashable, Sendable {
    /// Size of the records that it hasn't taken. Nil in a cluster.
    package var waitingBytes: UInt64?
    /// Above this, the reader loses records. Nil in a cluster, where that depends on the room in the log.
    package var heldBytesMax: Int?
    /// How many records of a cluster it hasn't taken. Nil on a standalone node, or if the reader can't be asked.
    package var waitingRecords: UInt64?
    /// Why it doesn't go on. Nil if it does.
    package var problem: String?

    package init(waitingBytes: UInt64? = nil, heldBytesMax: Int? = nil, problem: String?) {
        self.waitingBytes = waitingBytes
        self.heldBytesMax = heldBytesMax
        self.problem = problem
    }
}
