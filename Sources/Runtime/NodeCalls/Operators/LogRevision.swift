/// Tells apart builds that read different operations, also within one release. A node announces its revision to the
/// cluster as build metadata of its version: `0.2.0+2`.
///
/// Revision 1 reads operations 35 to 38, revision 2 all those of 0.2.0, 3 those of 0.3.0, and 4 those of 0.4.0.
package enum LogRevision {
    package static let current = 4
    /// The last release's. This build always writes what that revision introduced, so earlier nodes can't run beside it.
    package static let oldestSupported = 3

    package static func version(ofRelease release: String) -> String { "\(release)+\(current)" }

    /// A node without a version runs in this process.
    static func of(_ version: String) -> Int {
        version.isEmpty ? current : version.split(separator: "+").dropFirst().first.flatMap { Int($0) } ?? 0
    }
}

extension [ClusterMember] {
    /// The latest `LogRevision` that all running nodes read.
    package var commonRevision: Int {
        filter(\.isPresent).map { LogRevision.of($0.version) }.reduce(LogRevision.current, Swift.min)
    }

    /// A running node that can't read what a `LogRevision` introduced.
    package func first(olderThan revision: Int) -> ClusterMember? {
        first { $0.isPresent && LogRevision.of($0.version) < revision }
    }
}
