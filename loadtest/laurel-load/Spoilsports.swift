import ArgumentParser
import LoadHarness

/// `laurel-load spoilsports`
struct Spoilsports: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Flood a game as its own guests, and check that honest players and another tenant don't notice.",
        discussion: """
            Needs a game with the templates Time trial and Clan war and a public page, and another tenant's game with \
            Time trial. Both are left full of made-up scores. Players connect from addresses in 127.0.0.0/8, so the \
            nodes must be on this machine.
            """)

    private static let usual = SpoiledGame.Setup()

    @Option(help: "A node, such as http://127.0.0.1:8080. Repeat it for a cluster.")
    var target: [String]
    @Option(help: "A node's telemetry listener, such as http://127.0.0.1:9464. Repeat it for a cluster.")
    var metrics: [String]
    @Option(help: "The game's publishable key, or @FILE with it.")
    var key: String
    @Option(help: "The slug of one of the game's public pages.")
    var page: String
    @Option(help: "A secret key of the other tenant, or @FILE with it.")
    var neighbourKey: String
    @Option(help: "How long the spoilsports play.")
    var seconds = usual.seconds
    @Option(help: "How long the honest guests play alone before that.")
    var baselineSeconds = usual.baselineSeconds
    @Option(help: "The number of honest guests.")
    var guests = usual.guestCount
    @Option(help: "The mean time between an honest guest's scores.")
    var lapSeconds = usual.lapSeconds
    @Option(help: "The number of spoilsports.")
    var spoilsports = usual.spoilsportCount
    @Option(help: "Requests a second of all spoilsports together.")
    var rate = usual.rate
    @Flag(help: "Print the report as JSON.")
    var json = false

    func validate() throws {
        // The guests don't renew their tokens, which last an hour.
        let limits: [(String, Int, ClosedRange<Int>)] = [
            ("seconds", seconds, 1...2700), ("baseline-seconds", baselineSeconds, 1...600), ("guests", guests, 1...250),
            ("lap-seconds", lapSeconds, 1...600), ("spoilsports", spoilsports, 1...250), ("rate", rate, 1...100_000),
        ]
        for (name, value, range) in limits where !range.contains(value) {
            throw ValidationError("--\(name) is \(range.lowerBound) to \(range.upperBound)")
        }
    }

    func run() throws {
        var setup = Self.usual
        (setup.targets, setup.metrics) = try (target.map(resolved), metrics.map(resolved))
        (setup.key, setup.neighbourKey, setup.page) = try (Keys.read(key), Keys.read(neighbourKey), page)
        (setup.seconds, setup.baselineSeconds, setup.lapSeconds) = (seconds, baselineSeconds, lapSeconds)
        (setup.guestCount, setup.spoilsportCount, setup.rate) = (guests, spoilsports, rate)
        Interruption.listen()
        let report = try SpoiledGame(setup).run(progress: Console.say)
        print(json ? try JSONReport.text(report) : report.text, terminator: "")
        if !report.failures.isEmpty { throw ExitCode.failure }
    }

    private func resolved(_ address: String) throws -> Target {
        let target: Target
        do { target = try Target(address) } catch { throw ValidationError("\(error)") }
        guard target.wire == .http, target.isLoopback else {
            throw ValidationError("spoilsports needs HTTP on this machine, not \(address)")
        }
        return target
    }
}
