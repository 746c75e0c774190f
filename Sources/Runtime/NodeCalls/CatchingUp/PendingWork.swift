import ShardModel
package import Leaderboards

/// Something that a round of a background job has left undone.
package struct PendingWork: Hashable, Sendable {
    /// The projects that wait for it.
    package enum Scope: Hashable, Sendable {
        case allProjects
        case project(String)
        /// The projects that can have keys in it.
        case shard(Int)
        /// Only the operator waits for it.
        case noProject
    }

    /// The same in every round, such as "shard 3". Empty if the whole round has failed.
    package let subject: String
    /// For the operator only: it can name hosts and other tenants.
    package let reason: String
    package let scope: Scope
    /// For a queue that has taken in everything so far: from when its oldest item was queued, until now.
    package let queued: ClosedRange<Timestamp>?

    package init(_ subject: String, _ reason: String, for scope: Scope, queued: ClosedRange<Timestamp>? = nil) {
        (self.subject, self.reason, self.scope, self.queued) = (subject, reason, scope, queued)
    }

    package init(shard: ShardID, _ reason: String) {
        self.init("shard \(shard)", reason, for: .shard(Int(shard.number)))
    }

    package init(project: String, _ reason: String) { self.init("project \(project)", reason, for: .project(project)) }

    /// A failed round, which says nothing about any subject.
    package init(failure reason: String) { self.init("", reason, for: .allProjects) }

    var text: String { subject.isEmpty ? reason : "\(subject): \(reason)" }

    func concerns(_ project: String, in layout: ShardLayout) -> Bool {
        switch scope {
        case .allProjects: true
        case .project(let own): own == project
        case .shard(let number): layout.shard(number, serves: project)
        case .noProject: false
        }
    }
}
