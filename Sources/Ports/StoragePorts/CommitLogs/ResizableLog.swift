/// A shared log whose size limit can change while it serves.
package protocol ResizableLog: Sendable {
    func condition() async -> LogCondition

    /// Sets the size limit. Idempotent. A limit below the current size may drop records, so the caller must rule it out.
    func resize(to byteCount: Int) async throws(AppendError)
}
