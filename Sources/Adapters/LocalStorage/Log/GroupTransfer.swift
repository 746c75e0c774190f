internal import Glibc

/// Why a group did not become durable.
enum TransferError: Error {
    /// The disk was full. The group isn't in the log and never will be, even if some of its records are in the file.
    case noSpace(SystemError)
    /// The outcome is unknown, and a retry isn't allowed: the kernel drops data that it failed to write, and the next
    /// sync succeeds without it.
    case failed(SystemError)
}

/// Writes one group at a time to the disk, in two steps, so that the writer can use the time in between.
///
/// **A group's header is written after its records.** On copy-on-write file systems, overwriting needs new space, so a
/// write can stop anywhere when the disk is full. The remains then have no header and can't be mistaken for a group,
/// neither by the next opening nor after a power cut that mixes them with later writes.
///
/// An io_uring starts the writes and the sync at once, and the thread goes on. That costs some microseconds more than
/// plain calls, so small groups are written with those.
@safe final class GroupTransfer {
    private let ring: (any SubmissionRing)?
    private let ringByteCountMin: Int
    private let syncs: Bool
    private var bytes = unsafe UnsafeRawBufferPointer(start: nil, count: 0)
    private var file: (any LogFile)?
    private var offset = 0
    private var isSubmitted = false
    var didSync: (@Sendable (Double) -> Void)?
    private var start: ContinuousClock.Instant?

    init(ring: (any SubmissionRing)?, ringByteCountMin: Int, syncs: Bool) {
        self.ring = ring
        self.ringByteCountMin = ringByteCountMin
        self.syncs = syncs
    }

    /// `bytes` must stay valid until `finish` returns.
    func begin(_ bytes: UnsafeRawBufferPointer, to file: any LogFile, at offset: Int) throws(TransferError) {
        unsafe self.bytes = unsafe bytes
        self.file = file
        self.offset = offset
        if didSync != nil { start = .now }
        isSubmitted = ring != nil && syncs && bytes.count >= ringByteCountMin
        guard isSubmitted else { return }
        do throws(SystemError) {
            try unsafe ring!.submit(bytes, headByteCount: GroupHeader.byteCount, to: file, at: offset)
        } catch {
            throw .failed(error)
        }
    }

    /// Returns once the group is durable.
    func finish() throws(TransferError) {
        guard let file else { return }
        self.file = nil
        defer { if let start { didSync?(start.duration(to: .now) / .seconds(1)) } }
        guard let failure = try isSubmitted ? failureOfRing(file) : failureOfSync(file) else { return }
        throw failure.isNoSpace && isRevoked(in: file) ? .noSpace(failure) : .failed(failure)
    }

    /// Writes the group with plain calls. Returns the error of the sync.
    private func failureOfSync(_ file: any LogFile) throws(TransferError) -> SystemError? {
        let header = unsafe UnsafeRawBufferPointer(rebasing: bytes[..<GroupHeader.byteCount])
        let records = unsafe UnsafeRawBufferPointer(rebasing: bytes[GroupHeader.byteCount...])
        do throws(SystemError) {
            try unsafe file.writeAll(records, at: offset + GroupHeader.byteCount)
            try unsafe file.writeAll(header, at: offset)
        } catch {
            // A partly written header lacks at least its last word, so it isn't valid.
            throw error.isNoSpace ? .noSpace(error) : .failed(error)
        }
        guard syncs else { return nil }
        do throws(SystemError) { try file.syncData() } catch { return error }
        return nil
    }

    private func failureOfRing(_ file: any LogFile) throws(TransferError) -> SystemError? {
        let completion: RingCompletion
        do throws(SystemError) { completion = try ring!.wait() } catch { throw .failed(error) }
        let isWhole = unsafe Int(completion.body) + Int(completion.head) == bytes.count
        // A write was interrupted, cut short or found no space, which cancelled the sync. Writes, unlike syncs, may be
        // repeated. Plain calls also report the cause.
        if !isWhole, completion.synced == -ECANCELED { return try failureOfSync(file) }
        return completion.synced == 0 ? nil : SystemError("fdatasync (io_uring)", "", code: -completion.synced)
    }

    /// Erases the header of a group whose sync found no space, since the group may still be on disk. Returns true if
    /// that is durable.
    private func isRevoked(in file: any LogFile) -> Bool {
        (try? file.writeZeros(GroupHeader.byteCount, at: offset)) != nil && (try? file.syncData()) != nil
    }
}
