import NodeCalls
internal import Synchronization

/// Decides whether an owner may write new operations: only when every node that may have to follow can read them.
///
/// A node that is too old for a record leaves the shard to others. That is safe, but during an upgrade node by node
/// there would be fewer and fewer followers.
final class RecordForms: Sendable {
    /// The first release that reads operations 12, 14 and 21.
    private static let leastRelease = (major: 0, minor: 2)

    private let areNew = Atomic<Bool>(false)
    private let areCurrent = Atomic<Bool>(false)

    var mayBeNew: Bool { areNew.load(ordering: .relaxed) }

    /// Whether every node reads the current `LogRevision`.
    var areNodesCurrent: Bool { areCurrent.load(ordering: .relaxed) }

    func update(_ members: [ClusterMember]) {
        areCurrent.store(
            members.allSatisfy { !$0.isPresent || LogRevision.of($0.version) >= LogRevision.current },
            ordering: .relaxed)
        areNew.store(members.allSatisfy { !$0.isPresent || Self.reads($0.version) }, ordering: .relaxed)
    }

    /// A node without a version runs in this process.
    static func reads(_ version: String) -> Bool {
        let parts = version.split(separator: ".").map { Int($0.prefix { $0.isNumber }) ?? 0 }
        guard let major = parts.first else { return true }
        return (major, parts.dropFirst().first ?? 0) >= leastRelease
    }
}
