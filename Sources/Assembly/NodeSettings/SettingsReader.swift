import Foundation
import HostProcess

/// Reads settings from a file, the environment and flags. Later ones win, and all mistakes are collected.
package struct SettingsReader {
    private var settings = Settings()
    private var problems: [String] = []

    /// Returns the settings, or throws everything that is wrong with them.
    ///
    /// - Parameter file: its path; nil for none
    package static func read(
        file: String?, environment: [String: String], flags: [(key: String, value: String)]
    ) throws(SettingsError) -> Settings {
        var reader = SettingsReader()
        if let file { reader.readFile(file) }
        reader.readEnvironment(environment)
        for flag in flags { reader.accept(flag.key, flag.value, from: "--\(flag.key)") }
        if reader.settings.logSegmentBytes % 4096 != 0 {
            reader.problems.append("log-segment-bytes: is not a multiple of 4096")
        }
        reader.problems += reader.settings.restoreProblems
        reader.settings.applyAdminURL()
        reader.problems += reader.settings.transportProblems + reader.settings.clusterProblems
        reader.problems += reader.settings.dashboardProblems + reader.settings.mailProblems
        reader.problems += reader.settings.singleSignOn.problems + reader.settings.paymentProblems
        guard reader.problems.isEmpty else { throw SettingsError(problems: reader.problems) }
        return reader.settings
    }

    private mutating func readFile(_ path: String) {
        guard !path.isEmpty else {
            return problems.append("LAUREL_CONFIG, --config: is set, but empty: name a file, or unset it")
        }
        do {
            let file = SettingsFile(try TextFile.read(path))
            problems += file.problems.map { "\(path): \($0)" }
            for (key, text) in file.entries { accept(key, text, from: "\(path): \(key)", in: path) }
        } catch {
            problems.append(error.description)
        }
    }

    private mutating func readEnvironment(_ environment: [String: String]) {
        let names = Dictionary(uniqueKeysWithValues: Setting.all.map { ($0.environmentName, $0.key) })
        for (name, value) in environment.sorted(by: { $0.key < $1.key }) where name.hasPrefix("LAUREL_") {
            if let key = names[name] {
                accept(key, value, from: name)
            } else if !OtherVariables.contains(name, value) {
                problems.append("\(name): there is no such setting\(Setting.suggestion(for: name, among: names.keys))")
            }
        }
    }

    private mutating func accept(_ key: String, _ text: String, from source: String, in file: String? = nil) {
        guard let setting = Setting.all.first(where: { $0.key == key }) else {
            let keys = Setting.all.map(\.key)
            problems.append("\(source): there is no such setting\(Setting.suggestion(for: key, among: keys))")
            return
        }
        let text = setting.trimmed(text)
        settings.sources[key] = file ?? source
        settings.texts[key] = text
        if let problem = setting.quoteProblem(text) ?? setting.pathProblem(text) ?? setting.apply(text, &settings) {
            let words = text.isEmpty ? "is set, but empty: give it a value, or unset it" : problem
            problems.append(setting.isSecret || text.isEmpty ? "\(source): \(words)" : "\(source): '\(text)' \(words)")
        }
    }
}

/// Variables that begin with LAUREL_ and aren't settings.
private enum OtherVariables {
    /// Those of laureld itself, of the command laurel and of load tests.
    private static let names = [
        "LAUREL_CONFIG", "LAUREL_CA_FILE", "LAUREL_TOKEN", "LAUREL_OPERATOR_TOKEN", "LAUREL_KEY", "LAUREL_PROJECT",
    ]

    static func contains(_ name: String, _ value: String) -> Bool {
        // Those of the log's servers.
        if names.contains(name) || name.hasPrefix("LAUREL_NATS_") { return true }
        // Kubernetes sets variables for each service near a container, and one may be called laurel or laurel-redis:
        // LAUREL_SERVICE_HOST, LAUREL_PORT=tcp://10.0.0.11:8080, LAUREL_REDIS_PORT_6379_TCP_ADDR.
        let isOfKubernetes = name.firstMatch(
            of: /_(SERVICE_HOST|SERVICE_PORT(_\w+)?|PORT_\d+_(TCP|UDP|SCTP)(_(PROTO|PORT|ADDR))?)$/)
        return isOfKubernetes != nil || name.hasSuffix("_PORT") && value.contains("://")
    }
}

extension Setting {
    /// The text without line ends, and without surrounding spaces unless they can be part of the value.
    fileprivate func trimmed(_ text: String) -> String {
        let mayHaveSpaces = [.path, .text, .secret].contains(kind)
        return text.trimmingCharacters(in: mayHaveSpaces ? .newlines : .whitespacesAndNewlines)
    }

    /// Refuses a URL in place of a path, including that of an SQLite file.
    fileprivate func pathProblem(_ text: String) -> String? {
        if kind == .path { return LocalPath.problem(text) }
        guard ["control", "history"].contains(key), text.hasPrefix("sqlite:") else { return nil }
        return LocalPath.problem(String(text.trimmingPrefix("sqlite:")))
    }

    /// Word processors and web pages replace quotes by typographic ones, which YAML and shells take for letters.
    fileprivate func quoteProblem(_ text: String) -> String? {
        guard !isSecret, let quote = text.first(where: { "“”„‟«»‘’‚‹›".contains($0) }),
            text.first == quote || text.last == quote
        else { return nil }
        return "has typographic quotes (\(quote)): write \" instead, or none"
    }
}

package struct SettingsError: Error, CustomStringConvertible {
    let problems: [String]

    package var description: String {
        (["The configuration has \(problems.count == 1 ? "a mistake" : "\(problems.count) mistakes"):"]
            + problems.map { "  \($0)" }).joined(separator: "\n")
    }
}
