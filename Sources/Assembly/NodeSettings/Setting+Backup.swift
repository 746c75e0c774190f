import StoragePorts

package struct BackupSettings: Sendable {
    /// Nil if the continuous backup is off.
    package var location: String?
    package var key: String?
    package var intervalSeconds = 86_400
    package var retentionSeconds = 7 * 86_400
    /// 0 if backups aren't verified.
    package var verifySeconds = 12 * 3600
    package var logBytes = 8 << 30
}

/// The continuous backup.
extension Setting {
    static let backup: [Setting] = [
        Setting(
            key: "backup", kind: .text, values: "off, s3://bucket/path or a directory", defaultText: "off",
            scope: .cluster, meaning: "Location of the continuous backup."
        ) { text, settings in
            settings.backup.location = text == "off" ? nil : text
            if text != "off", truth(text) != nil || text == "none" {
                return "is neither off, s3://bucket/path nor a directory"
            }
            if text.hasPrefix("~") { return "begins with ~, which only a shell expands: write the full path" }
            do { _ = try ObjectLocation(text) } catch { return "is not a location: \(error)" }
            return nil
        },
        Setting(
            key: "backup-key", kind: .secret, values: "at least 32 characters", defaultText: "none", scope: .cluster,
            meaning: "Secret that encrypts the continuous backup."
        ) { text, settings in
            settings.backup.key = text == "none" ? nil : text
            return text == "none" || text.count >= 32 ? nil : "has fewer than 32 characters"
        },
        period("backup-interval", \.backup.intervalSeconds, "24h", "Maximum time between two base backups."),
        period("backup-retention", \.backup.retentionSeconds, "7d", "How far back the backup can be restored."),
        period(
            "backup-verify-interval", \.backup.verifySeconds, "12h", allowsZero: true,
            "Maximum time between two verifications of the backup. 0 disables verification."),
        number(
            "backup-log-bytes", \.backup.logBytes, 0...(1 << 44), unit: .bytes, .node,
            "Maximum amount of local log retained while the backup location is unreachable."),
    ]

    private static func period(
        _ key: String, _ place: Place<Int>, _ defaultText: String, allowsZero: Bool = false, _ meaning: String
    ) -> Setting {
        let range = "\(allowsZero ? "0" : "1s") to 3650d"
        return Setting(
            key: key, kind: .duration, values: "\(range): a number and s, m, h or d", defaultText: defaultText,
            scope: .cluster, meaning: meaning
        ) { text, settings in
            guard let seconds = seconds(text), seconds <= 3650 * 86_400, allowsZero || seconds > 0 else {
                return "is not a duration of \(range), such as 30m, 24h or 7d"
            }
            settings[keyPath: place] = seconds
            return nil
        }
    }
}
