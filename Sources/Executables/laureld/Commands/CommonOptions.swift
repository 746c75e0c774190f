import ArgumentParser
import Foundation
import NodeSettings

/// The options of all commands of laureld.
struct CommonOptions: ParsableArguments {
    @Option(help: "Directory of the log and the checkpoints. Default ./laurel-data.")
    var dataDir: String?
    @Option(help: "A YAML file of settings, see docs/reference/configuration.md. Also LAUREL_CONFIG.")
    var config: String?
    @Option(name: .customLong("set"), help: "Any other setting, as key=value. Can be repeated.")
    var assignments: [String] = []

    func settings(adding more: [(key: String, value: String)] = []) throws -> Settings {
        let environment = ProcessInfo.processInfo.environment
        var flags: [(key: String, value: String)] = []
        for assignment in assignments {
            guard let equals = assignment.firstIndex(of: "=") else {
                throw ValidationError("--set takes key=value, not '\(assignment)'")
            }
            flags.append((String(assignment[..<equals]), String(assignment[assignment.index(after: equals)...])))
        }
        if let dataDir { flags.append(("data-dir", dataDir)) }
        flags += more
        return try SettingsReader.read(
            file: config ?? environment["LAUREL_CONFIG"], environment: environment, flags: flags)
    }
}
