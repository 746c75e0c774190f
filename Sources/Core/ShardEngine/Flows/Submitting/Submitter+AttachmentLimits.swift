import Leaderboards
package import ShardModel

// A leaderboard moves between shards in memory, with its levels, so their attachments have a common limit.
extension Submitter {
    /// The pieces to load for `submitWithAttachment`. Near the limit, they include all levels, for their exact sizes.
    package func missing(toAttach batch: SubmissionBatch, project: String) -> [MissingPiece] {
        let pieces = shard.missing(for: batch, at: [0], project: project)
        let submission = batch.submissions[0]
        guard pieces.isEmpty, shard.hasStored,
            let number = shard.numbers[LeaderboardKey(project: project, id: batch.string(submission.leaderboard))]
        else { return pieces }
        let whole = shard.residentLeaderboard(number)
        let growthMax = Int(submission.attachment.count) * (1 + whole.form.definition.runDimensions.count)
        return attachmentBytes(of: whole) + growthMax > shard.settings.attachmentByteCountMax
            ? shard.missingLevels(of: whole) : []
    }

    /// Throws unless the leaderboard and the plan have room for what a score's attachment adds.
    func requireRoom(forAttachmentOf operation: SubmissionOperation, in whole: Leaderboard, within share: StorageShare?)
        throws(Refusal)
    {
        if let limit = whole.form.definition.attachmentByteCountMax, operation.attachmentByteCount > limit {
            throw .limitReached(what: "bytes in an attachment of this leaderboard", limit: limit)
        }
        let windows = whole.form.definition.windows
        var growth = try whole.attachmentGrowth(by: operation, windows: windows, hasDraft: whole.draft != nil)
        for level in whole.levels(of: operation.attributes) {
            let existing = shard.number(of: level, in: whole).map(shard.residentLeaderboard)
            growth +=
                try existing?.attachmentGrowth(by: operation, windows: windows, hasDraft: existing?.draft != nil)
                ?? operation.attachmentByteCount
        }
        // A score that waits frees nothing yet, and reserves a copy for each level.
        if operation.isDeferred {
            growth = operation.attachmentByteCount * (1 + whole.levels(of: operation.attributes).count)
        }
        guard growth > 0 else { return }
        let used = attachmentBytes(of: whole)
        guard used + growth <= shard.settings.attachmentByteCountMax else {
            throw .limitReached(
                what: "bytes of attachments in a leaderboard", limit: shard.settings.attachmentByteCountMax)
        }
        try share?.require(attachmentBytes: growth, in: whole, used: used)
        // Staged parts already count as stored bytes.
        whole.members.notes.forEachNote(withPrefix: AttachmentNote.uploads(of: Array(operation.user))) { _, value in
            growth -= value.count
        }
        try shard.account(of: whole.key.project).require(Holdings(storedBytes: max(growth, 1)))
    }

    /// With those that waiting runs have reserved. An upper bound while a level is only on disk.
    func attachmentBytes(of whole: Leaderboard) -> Int {
        whole.runTally.reserved.attachmentBytes + shard.attachments.byteCount(of: whole)
    }
}
