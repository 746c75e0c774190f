import ShardModel

/// What the scores of a trial need together, since a trial changes nothing that the next score could see.
struct JointDemand {
    /// The ids of new seasons, by window.
    var seasons: [String: Set<String>] = [:]
    var levels: [LevelKey] = []
    var growth = Holdings()
    var hiddenCount = 0
    /// A promise is logged without its sender's network, so its trial charges their share.
    var isForPromise = false
}
