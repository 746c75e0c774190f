import Formats
import HTTPTypes
import Leaderboards
import NodeCalls
import ShardModel

/// The entity tags of a leaderboard, and the conditions that name them (RFC 9110, 13.1).
///
/// A description changes with every score, since it counts entries; a definition changes only with its version. So the
/// tag of a description begins with the version, followed by everything else that may differ: `"3.41.19162"`. For a
/// change of the definition only the version is compared, and `"3"`, the tag of the answer that made version 3, is
/// enough.
extension Positioned<LeaderboardDescription> {
    var entityTag: String { "\"\(value.definition.version).\(value.entryCount).\(position)\"" }
    /// The tag of the answer to a change.
    var versionTag: String { "\"\(value.definition.version)\"" }
}

/// `If-Match` or `If-None-Match`: any version, or a list of tags.
struct TagCondition {
    /// Without their quotes. A proxy that packs answers makes tags weak (`W/"3"`); they still name the same version.
    private var tags: [String] = []
    let isAny: Bool

    /// Nil if the header is missing.
    init?(_ headers: HTTPFields, _ name: HTTPField.Name) throws(Problem) {
        guard let text = headers.value(of: name) else { return nil }
        isAny = text.trimmed == "*"
        if isAny { return }
        var rest = text.trimmed
        while !rest.isEmpty {
            if rest.hasPrefix("W/") { rest = rest.dropFirst(2) }
            guard rest.first == "\"", let end = rest.dropFirst().firstIndex(of: "\"") else {
                throw Problem(
                    .invalidHeader, at: name.rawName,
                    "It must be an ETag of the leaderboard as it was received, such as \"3\", or a list of them.")
            }
            tags.append(String(rest[rest.index(after: rest.startIndex)..<end]))
            rest = rest[rest.index(after: end)...].drop { $0 == " " || $0 == "\t" || $0 == "," }
        }
    }

    /// Whether the condition holds for a definition of this version.
    func allows(version: UInt32) -> Bool { isAny || tags.contains { $0.prefix { $0 != "." } == String(version) } }

    /// Whether the condition names exactly this representation.
    func names(_ tag: String) -> Bool { isAny || tags.contains { "\"\($0)\"" == tag } }
}

extension StringProtocol where SubSequence == Substring {
    var trimmed: Substring {
        var text = self[...]
        while let first = text.first, first == " " || first == "\t" { text.removeFirst() }
        while let last = text.last, last == " " || last == "\t" { text.removeLast() }
        return text
    }
}
