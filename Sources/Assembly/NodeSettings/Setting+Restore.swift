import ControlPlane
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
        Setting(
            key: "restore-timeline", kind: .text, values: "auto, or a timeline's number", defaultText: "auto",
            scope: .cluster, meaning: "Timeline that restore-from restores."
        ) { text, settings in
            settings.restoreTimeline = Int(text)
            return text == "auto" || Int(text) ?? 0 > 0 ? nil : "is neither auto nor a timeline's number"
        },
        boolean(
            "restore-required", \.requiresRestore, .cluster,
            "Whether a node refuses to start empty if restore-from has no backup."),
        boolean(
            "restore-as-copy", \.restoresAsCopy, .cluster,
            "Whether restore-from makes a copy, without webhooks, mail, payments and backups."),
    ]
}

extension Settings {
    package static let copyNotice =
        "This installation is a copy: webhooks, mail, payments, backups and links to other regions are off."

    /// Nil unless the history is outside of the data directory.
    package var historyURL: String? { history == "sqlite" ? nil : history }

    var restoreProblems: [String] {
        guard restoreLocation == nil else { return [] }
        let given = [
            ("restore-at", restoreMilliseconds != nil), ("restore-timeline", restoreTimeline != nil),
            ("restore-required", requiresRestore),
        ]
        return given.filter(\.1).map { "\($0.0): needs restore-from" }
    }

    /// Turns off whatever would act in the original's name. The webhook sender looks at `isCopy`.
    package mutating func becomeCopy() {
        isCopy = true
        (backup.location, mail.url, stripeSecretKey, stripeWebhookSecret) = (nil, nil, nil, nil)
        (cluster.region, cluster.regionsFile, cluster.regionListen, cluster.regionMirrors) = (nil, nil, nil, [])
        // Without mail, anybody could sign up with another person's address.
        if signUp == .open { signUp = .closed }
    }
}
