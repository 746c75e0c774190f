package import ShardEngine

/// Work with parts in several shards of one node. Nothing comes between the parts, and the log gets all of their
/// changes or none (docs/internals/transactions.md).
///
/// Either every part is finished, or `decline` is called.
package protocol JointWork: AnyObject, Sendable {
    /// At least two, each in another shard and all of one project.
    var jointParts: [any JointPart] { get }

    /// An upper bound for the KiB that it logs, and for its cost in commands.
    var weight: Int { get }

    /// Nothing has run, and the caller must do the work in another way. Called on any thread.
    func decline()
}

package protocol JointPart: ShardWork {
    var place: ShardPlace { get }

    /// False if the work must be declined. Precondition: nothing is missing.
    func canRun(on shard: Shard, hasBlockedClients: Bool) -> Bool
}
