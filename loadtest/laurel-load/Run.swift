import ArgumentParser
import HostProcess
import LoadHarness

/// `laurel-load run`
struct Run: ParsableCommand {
    static let configuration = CommandConfiguration(abstract: "Run a scenario against one server, and report.")

    @OptionGroup var scenarioOptions: ScenarioOptions
    @OptionGroup var targetOptions: TargetOptions
    @Option(help: "Write PATH.json, PATH.md and PATH.html as well.", transform: LocalPath.checked)
    var report: String?
    @Option(help: "Report what the server saw, from the address of its metrics: http://127.0.0.1:9464.")
    var metrics: String?
    @Option(help: "Run on this processor core.")
    var core: Int?
    @Flag(help: "Use the leaderboards and members of an earlier run.")
    var skipPreparation = false
    @Option(help: "Another node of the target's cluster. The nodes share the connections.")
    var node: [String] = []
    @Option(help: "Prepare this many requests, and stop rather than repeat one.")
    var distinct: Int?

    func run() throws {
        let target = try targetOptions.resolved()
        let scenario = try scenarioOptions.resolved()
        let others = try node.map(targetOptions.resolved(at:))
        guard others.allSatisfy({ $0.wire == target.wire }) else {
            throw ValidationError("--node needs the same protocol as --target")
        }
        guard others.count < scenario.connections else {
            throw ValidationError("--node needs a scenario with at least one connection per node")
        }
        let distinctMax = RequestPool.distinctCountMax(scenario)
        guard 1...distinctMax ~= distinct ?? 1 else { throw ValidationError("--distinct is 1 to \(distinctMax)") }
        if let core { try Cores.pin(to: core) }
        Interruption.listen()
        let display = ProgressDisplay()
        var load = LoadRun(scenario, target) { display.show($0) }
        (load.otherNodes, load.distinctCount) = (others, distinct)
        let result = try load.run(
            prepares: !skipPreparation, metrics: metrics.map { try Target($0.replacing(/\/metrics$/, with: "")) })
        display.finish()
        let markdown = MarkdownReport(result).text
        print(markdown, terminator: "")
        if let report {
            try writeText(try JSONReport.text(result), to: report + ".json")
            try writeText(markdown, to: report + ".md")
            try writeText(HTMLReport(result).text, to: report + ".html")
        }
        if !result.isClean { throw ExitCode.failure }
    }
}
