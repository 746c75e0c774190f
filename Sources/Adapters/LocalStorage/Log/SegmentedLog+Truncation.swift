package import Leaderboards
package import StoragePorts

extension SegmentedLog {
    /// Frees the segments that lie completely below `position` and contain no shard's last record. The current segment
    /// always stays. So an idle shard keeps all segments since its last record; to free them, append a lease record to
    /// it.
    package func truncate(below position: LogPosition) async throws(AppendError) {
        try await worker.run(or: AppendError.closed) { () throws(AppendError) in try self.truncateNow(position) }
    }

    private func truncateNow(_ position: LogPosition) throws(AppendError) {
        let removed = try queue.withLock { queue throws(AppendError) in
            guard queue.isOpen else { throw .closed }
            if let failure = queue.failure { throw .failed(failure) }
            // Remove them from the index first, so that readers don't mistake a reused file for the old segment.
            return queue.removeSegments(below: position.value)
        }
        do throws(SystemError) {
            // In order, each durable before the next, since a gap in the numbers would count as damage.
            for segment in removed { try giveBack(segment) }
        } catch {
            let refused = queue.withLock { $0.fail(error.description) }
            for append in refused { append.announce() }
            throw .failed(error.description)
        }
    }

    private func giveBack(_ segment: SegmentIndex.Segment) throws(SystemError) {
        var path = directory + "/" + segment.file
        let spare = LogDirectory.spare(segment.header.number)
        do throws(SystemError) {
            try fileSystem.rename(path, to: directory + "/" + spare)
            path = directory + "/" + spare
            try fileSystem.syncDirectory(directory)
        } catch {
            guard error.isNoSpace else { throw error }
            // Even renaming may need space. Removing doesn't, and frees some.
            try fileSystem.remove(path)
            return try fileSystem.syncDirectory(directory)
        }
        // On a nearly full disk, checkpoints need the space more.
        let hasRoom = DiskSpace.freeBytes(directory) ?? .max > 4 * segmentByteCount + (256 << 20)
        let isUsable = hasRoom && segment.header.fileByteCount == segmentByteCount && preparer.offer(spare: spare)
        // A file that can't be removed does no harm, and the next opening tries again.
        if !isUsable { try? fileSystem.remove(path) }
    }
}
