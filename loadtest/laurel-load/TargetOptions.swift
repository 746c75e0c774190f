import ArgumentParser
import LoadHarness

/// The options for the server under load.
struct TargetOptions: ParsableArguments {
    @Option(help: "The server: http://127.0.0.1:8080 or redis://127.0.0.1:6380.")
    var target: String
    @Option(help: "An API key, or @FILE with one. With HTTP, several can be given, which the tenants use in turns.")
    var key: [String] = []
    @Flag(help: "Allow a server on another machine. Only use it with permission.")
    var allowRemote = false

    func resolved() throws -> Target { try resolved(at: target) }

    func resolved(at address: String) throws -> Target {
        do {
            let target = try Target(address, keys: try key.map(Keys.read))
            try target.check(allowsRemote: allowRemote)
            return target
        } catch {
            throw ValidationError("\(error)")
        }
    }
}

enum Keys {
    /// Returns the key, or the first line of the file after `@`.
    static func read(_ text: String) throws(HarnessError) -> String {
        guard text.hasPrefix("@") else { return text }
        return try KeyFile.read(String(text.dropFirst()))
    }
}

/// A scenario with changes for this run.
struct ScenarioOptions: ParsableArguments {
    @Argument(help: "A file, or the name of a scenario that `laurel-load scenarios` lists.")
    var scenario: String
    @Option(name: .customLong("scenarios"), help: "The folder of the named scenarios.")
    var folder = ScenarioCatalogue.usualFolder
    @Option(help: "Replaces the scenario's duration, in seconds.")
    var duration: Double?
    @Option(help: "Replaces the scenario's members, and reduces the preload to them.")
    var members: Int?
    @Option(help: "Replaces the scenario's rate, in requests a second.")
    var rate: Double?
    @Option(help: "Replaces the scenario's seed.")
    var seed: Int?

    func resolved() throws -> Scenario {
        var scenario = try named(self.scenario, in: folder)
        if let duration {
            guard (0.1...86_400).contains(duration) else { throw ValidationError("--duration is 0.1 to 86400") }
            scenario.durationSeconds = duration
        }
        if let members {
            guard (1...100_000_000).contains(members) else { throw ValidationError("--members is 1 to 100000000") }
            scenario.members = members
            scenario.preload = min(scenario.preload, members)
        }
        if let rate {
            guard scenario.isOpenLoop, (1...5_000_000).contains(rate) else {
                throw ValidationError("--rate is 1 to 5000000, and only for open loops")
            }
            scenario.rate = rate
        }
        if let seed {
            guard (0...1_000_000_000).contains(seed) else { throw ValidationError("--seed is 0 to 1000000000") }
            scenario.seed = seed
        }
        return scenario
    }
}

/// Returns a scenario by name or path. A missing one is an error of the command line.
func named(_ scenario: String, in folder: String) throws -> Scenario {
    do {
        return try ScenarioCatalogue(folder: folder).scenario(scenario)
    } catch let problem as HarnessError {
        throw ValidationError("\(problem)")
    }
}
