import Foundation

/// A setting's value in a form in which equivalent spellings, such as `24h` and `1d`, are equal.
package struct ComparedValue: Sendable {
    package let key: String
    package let text: String
    /// Whether the text must not leave the node.
    package let isSecret: Bool
}

extension Settings {
    /// The values that all nodes of a cluster must share. The pepper isn't among them, since it may come from a file.
    package var comparedValues: [ComparedValue] {
        Setting.all.filter(\.isCompared).compactMap { setting in
            // Unless it is set, the count comes from the data directory or the log.
            if setting.key == "shards", texts["shards"] == nil { return nil }
            let text = setting.normalized(texts[setting.key] ?? setting.defaultText)
            let mayHaveCredentials = text.contains("://") && text.contains { "@?".contains($0) }
            let isSecret = setting.isSecret || setting.kind == .secret || mayHaveCredentials
            let isUnset = text == "off" || text == setting.defaultText
            return ComparedValue(key: setting.key, text: text, isSecret: isSecret && !isUnset)
        }
    }
}

extension Setting {
    /// Restore settings and the streams' size apply only to a first start, and each node may have its own NATS login.
    fileprivate var isCompared: Bool {
        let ofLog = ["bytes", "user", "password", "token", "credentials", "system-"].map { "cluster-log-" + $0 }
        let exempt = ofLog + ["restore-", "pepper"]
        return scope == .cluster && !exempt.contains { key.hasPrefix($0) }
    }

    fileprivate func normalized(_ text: String) -> String {
        // A cluster has no history by default.
        if key == "history", text == "sqlite" { return "off" }
        if key == "control" || key == "history" { return Self.database(at: text) }
        if kind == .url || key == "backup" { return text.replacing(/\/+$/, with: "") }
        switch kind {
        case .boolean: return Self.truth(text).map { "\($0)" } ?? text
        case .word: return Self.truth(text).map { $0 ? "on" : "off" } ?? text
        case .integer: return Int(text).map { "\($0)" } ?? text
        case .fraction: return Double(text).map { "\($0)" } ?? text
        case .duration: return Self.seconds(text).map(Self.duration) ?? text
        case .list: return Self.sorted(text)
        // Hosts may keep the same file in different places.
        case .path: return text == defaultText ? text : "a file"
        case .address, .secret, .text, .url: return text
        }
    }

    private static func duration(_ seconds: Int) -> String {
        for (size, unit) in [(86_400, "d"), (3600, "h"), (60, "m")] where seconds > 0 && seconds % size == 0 {
            return "\(seconds / size)\(unit)"
        }
        return "\(seconds)s"
    }

    private static func sorted(_ list: String) -> String {
        Set(list.lowercased().replacing(" ", with: "").components(separatedBy: ",")).sorted().joined(separator: ",")
    }

    /// The servers and the database of a Postgres URL, without the login and the options.
    private static func database(at url: String) -> String {
        guard let parts = url.firstMatch(of: #/^postgres(?:ql)?://(?:[^/]*@)?([^/]*)/([^?]*)/#) else { return url }
        return sorted(String(parts.1).replacing(/:5432(?!\d)/, with: "")) + "/" + parts.2
    }
}
