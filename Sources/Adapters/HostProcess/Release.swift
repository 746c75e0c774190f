internal import CCommit

/// Identifies the build of `laureld` and `laurel`.
package enum Release {
    /// What nodes announce, backups record, and packages are named after.
    package static let version = "0.4.0"

    /// The output of `--version`. Scripts take its first word.
    package static var description: String {
        let commit = String(cString: stamped_commit())
        return "\(version) (commit \(commit.isEmpty ? "unknown" : commit))"
    }
}
