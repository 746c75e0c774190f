/// Numbered files on a node's own disk, for records that are cut from the log before the history has their events.
///
/// Calls block.
package protocol SpoolStore: Sendable {
    func numbers() throws -> [UInt64]
    func read(_ number: UInt64) throws -> [UInt8]
    /// Atomic, and durable when it returns.
    func write(_ bytes: [UInt8], as number: UInt64) throws
    func remove(_ number: UInt64) throws
}
