import HostProcess
import Leaderboards

/// What a node with an empty data directory restores at its start.
extension Setting {
    static let restore: [Setting] = [
        Setting(
            key: "restore-from", kind: .text, values: "none, s3://bucket/path, or a directory", defaultText: "none",
            scope: .cluster, meaning: "Backup that a node restores at startup if its data directory is empty."
        ) { text, settings in
            settings.restoreLocation = text == "none" ? nil : text
            return text.hasPrefix("s3://") || !text.isEmpty && LocalPath.problem(text) == nil
                ? nil : "is neither none, s3://bucket/path nor a directory"
        },
        Setting(
            key: "restore-at", kind: .text, values: "latest, or an RFC 3339 time", defaultText: "latest",
            scope: .cluster, meaning: "Point in time that restore-from restores."
        ) { text, settings in
            settings.restoreMilliseconds = Timestamp(rfc3339: text)?.milliseconds
            return text == "latest" || settings.restoreMilliseconds != nil
                ? nil : "is neither latest nor a time such as 2026-11-28T17:05:00Z"
        },
    ]
}
