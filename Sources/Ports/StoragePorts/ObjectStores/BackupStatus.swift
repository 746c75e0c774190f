/// The state of the continuous backup. Times are milliseconds since 1970.
package struct BackupStatus: Hashable, Sendable, Codable {
    package var location: String
    package var isEncrypted: Bool
    /// Everything acknowledged before this time can be restored. Advances while idle. Nil if no backup is known.
    package var completeUntil: Int64?
    /// The latest time that `--at` accepts. An idle node advances it once a minute.
    package var restorableUntil: Int64?
    /// The earliest time that can be restored.
    package var restorableFrom: Int64?
    package var lastBase: Int64?
    /// When a verification last ended, successfully or not.
    package var lastVerification: Int64?
    /// The damage that the last verification, or any in the last hour, has found.
    package var verificationFailure: String?
    /// What is failing at the moment.
    package var problem: String?

    package init(location: String, isEncrypted: Bool) {
        self.location = location
        self.isEncrypted = isEncrypted
    }
}
