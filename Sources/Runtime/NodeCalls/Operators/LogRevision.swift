/// Tells apart builds that read different operations, also within one release. A node announces its revision to the
/// cluster as build metadata of its version: `0.2.0+2`.
///
/// Revision 1 reads operations 35 to 38, and revision 2 the later ones.
package enum LogRevision {
    package static let current = 2

    package static func version(ofRelease release: String) -> String { "\(release)+\(current)" }

    /// A node without a version runs in this process.
    package static func of(_ version: String) -> Int {
        version.isEmpty ? current : version.split(separator: "+").dropFirst().first.flatMap { Int($0) } ?? 0
    }
}
