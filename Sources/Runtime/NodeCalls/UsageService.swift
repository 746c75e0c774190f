package import ShardModel

/// The usage of projects. Implemented by `Node`.
///
/// Counters survive a crash as scores do. They follow from the log, so whatever was answered is counted exactly once.
package protocol UsageService: Sendable {
    /// What a project did and has, summed over all shards. All of it is durable. Each shard's share is of its own
    /// moment; the position is the greatest of theirs.
    func usage(of project: String) async throws(ServiceError) -> Positioned<ProjectUsage>

    /// The same for every project that was ever counted, by name.
    func usageOfAll() async throws(ServiceError) -> Positioned<[String: ProjectUsage]>

    /// Adds what a gateway did for projects since its last report. Returns when that is durable, with the reports that
    /// certainly weren't counted and may be sent again. Reports that may have been counted, because the log failed on
    /// the way, aren't among them.
    func report(usage: [ReportedUsage]) async -> [ReportedUsage]
}

extension ReportedUsage {
    /// How many fit into a record, whatever their names.
    package static var countAtOnce: Int { 1000 }
}
