package import Leaderboards
package import StoragePorts

/// The progress of a promotion.
package struct PromotionProgress: Sendable {
    /// The step that was taken, or would be.
    package var step: PromotionStep
    /// The logs before the step; after it, if the step was to write something down.
    package var logs: [MirrorState]
    /// The last record of each shard, if the step makes it final.
    package var tails: [ShardID: LogTail]

    package init(step: PromotionStep, logs: [MirrorState], tails: [ShardID: LogTail] = [:]) {
        self.step = step
        self.logs = logs
        self.tails = tails
    }
}
