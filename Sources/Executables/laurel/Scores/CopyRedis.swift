import ArgumentParser
import Foundation
import Importers
import NIOSSL
import Synchronization

struct CopyRedis: ParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Copy sorted sets, strings, hashes and sets from a running Redis, for code that stays as it is.",
        discussion: "Existing keys are replaced. The password for Redis is in REDISCLI_AUTH.")

    enum Mode: EnumerableFlag {
        case follow, dryRun, compare

        static func help(for mode: Mode) -> ArgumentHelp? {
            switch mode {
            case .follow: "After copying and comparing, keep copying changes until Ctrl-C or SIGTERM."
            case .dryRun: "Report what won't work in Laurel, and write nothing."
            case .compare: "Compare contents and expiry times, and write nothing."
            }
        }
    }

    @Argument(help: "redis://USER@HOST:PORT/DATABASE, or rediss://… for TLS. For a Redis Cluster, any of its nodes.")
    var source: String
    @Option(help: "The Redis port of a Laurel node, as redis://HOST:PORT/DATABASE or rediss://….") var to: String
    @Option(help: "The pattern of the keys.") var match = "*"
    @Flag(help: "Also delete matching keys that the source doesn't have.") var prune = false
    @Flag var mode: Mode?
    @Flag(help: "Follow with MONITOR, for hosted services that block replication. This slows Redis down.")
    var monitor = false
    @Flag(help: "Copy from Laurel back to Redis. Addresses and credentials stay in their places.") var reverse = false
    @Option(help: ArgumentHelp("PEM file of the only authorities to trust for rediss://.", valueName: "file"))
    var caFile: String?
    @Option(help: ArgumentHelp("PEM file of the client certificate for Redis.", valueName: "file"))
    var certFile: String?
    @Option(help: ArgumentHelp("PEM file of its private key. Default --cert-file.", valueName: "file"))
    var certKeyFile: String?
    @OptionGroup var key: KeyOption
    @OptionGroup var confirmation: Confirmation

    private static let isInterrupted = Atomic(false)

    func validate() throws {
        if mode == .follow, reverse { throw ValidationError("--follow can't be combined with --reverse.") }
        if monitor, mode != .follow { throw ValidationError("--monitor needs --follow.") }
        if mode == .compare, prune { throw ValidationError("--compare can't be combined with --prune.") }
        if certKeyFile != nil, certFile == nil { throw ValidationError("--cert-key-file needs --cert-file.") }
        guard !source.hasPrefix("rediss:"), certFile != nil || caFile != nil && !to.hasPrefix("rediss:") else { return }
        throw ValidationError("--ca-file and --cert-file need an address that begins with rediss://.")
    }

    func run() throws {
        try Failure.fromRedis {
            let copy = try connect()
            if mode == .compare { return try report(Comparison(of: copy)) }
            for warning in try copy.warnings() { warn(warning) }
            try confirmReplacing(by: copy)
            let follower = try mode == .follow ? Follower(of: copy, isMonitoring: monitor) : nil
            try transfer(copy)
            if let follower { try follow(follower, of: copy) }
            guard copy.skipped.isEmpty else { throw Failure(.unsound, skippedKeys(copy.skipped)) }
        }
    }

    private func connect() throws -> KeyCopy {
        let environment = ProcessInfo.processInfo.environment
        let redis = try RedisEndpoint(
            source, password: environment["REDISCLI_AUTH"],
            tls: tls(trusting: caFile, presenting: certFile))
        let laurel = try RedisEndpoint(
            to, password: key.text(), passwordOrigin: "--key or LAUREL_KEY",
            tls: tls(trusting: caFile ?? environment["LAUREL_CA_FILE"]))
        return try KeyCopy(
            redis: watched(redis), laurel: watched(laurel), isReversed: reverse, matching: match,
            isDryRun: mode == .dryRun || mode == .compare)
    }

    private func watched(_ endpoint: RedisEndpoint) -> RedisEndpoint {
        var endpoint = endpoint
        endpoint.notify = Progress.say
        endpoint.isInterrupted = { Self.isInterrupted.load(ordering: .relaxed) }
        return endpoint
    }

    private func tls(trusting authorities: String?, presenting certificate: String? = nil) throws -> TLSConfiguration {
        var tls = TLSConfiguration.makeClientConfiguration()
        if let authorities { tls.trustRoots = .certificates(try PEMFile(authorities).certificates()) }
        if let certificate {
            tls.certificateChain = try PEMFile(certificate).certificates().map { .certificate($0) }
            tls.privateKey = .privateKey(try PEMFile(certKeyFile ?? certificate).privateKey())
        }
        return tls
    }

    private func confirmReplacing(by copy: KeyCopy) throws {
        guard !confirmation.yes, let example = try copy.endangeredKey(isPruning: prune) else { return }
        let consequence = Output.printable(
            "\(reverse ? "Redis" : "Laurel") already has keys such as '\(example)'. Copying discards any newer writes to them."
        )
        if mode != .dryRun, isatty(STDIN_FILENO) == 1, isatty(STDERR_FILENO) == 1 {
            Output.remark(consequence + " Continue? [y/N] ")
            guard ["y", "yes"].contains(readLine()?.lowercased()) else {
                throw Failure(.refused, "Nothing was copied.")
            }
        } else if mode == .follow || reverse && mode == nil {
            try confirmation.check(consequence)
        } else {
            // Scripts repeat a plain copy without --yes.
            warn(consequence)
        }
    }

    private func transfer(_ copy: KeyCopy) throws {
        var progress = Progress()
        defer { progress.end() }
        try copy.run { if isatty(STDERR_FILENO) == 1 { progress.show("\($0) keys") } }
        if prune { try copy.prune() }
        progress.end()
        let verb = mode == .dryRun ? "would be copied" : "copied"
        Output.say("\(copy.copiedCount) keys \(verb), \(copy.prunedCount) pruned, \(copy.skipped.count) skipped.")
    }

    private func follow(_ follower: Follower, of copy: KeyCopy) throws {
        try follower.step()
        try report(follower.compare())
        var lag = try follower.catchUp()
        if lag > .seconds(1) { warn("The copy is \(lag.components.seconds) s behind, so switching will take as long.") }
        for number in [SIGINT, SIGTERM] {
            signal(number) { number in
                CopyRedis.isInterrupted.store(true, ordering: .relaxed)
                signal(number, SIG_DFL)
            }
        }
        Output.say("Following. To switch, stop the writers and press Ctrl-C.")
        var (progress, reportedCount) = (Progress(), 0)
        defer { progress.end() }
        while !Self.isInterrupted.load(ordering: .relaxed) {
            if copy.skipped.count > reportedCount {
                progress.end()
                Output.complain(skippedKeys(copy.skipped))
                reportedCount = copy.skipped.count
            }
            if isatty(STDERR_FILENO) == 1 { progress.show("\(Int(lag / .milliseconds(1))) ms behind") }
            usleep(50_000)
            lag = try ContinuousClock().measure { try follower.step() }
        }
        progress.end()
        if let key = try follower.finish() {
            throw Failure(
                .conflict, Output.printable("Clients still write to '\(key)' in Redis, so the copy isn't current."))
        }
        Output.say("Caught up. Start the writers on Laurel.")
    }

    private func report(_ comparison: Comparison) throws {
        Output.say("\(comparison.keyCount) keys compared, \(comparison.differences.count) differ.")
        guard comparison.differences.isEmpty else {
            throw Failure(.unsound, "These keys differ:" + list(comparison.differences))
        }
    }

    private func skippedKeys(_ reasons: [[UInt8]: String]) -> String {
        "These keys \(mode == .dryRun ? "would be" : "are") missing or incomplete:" + list(reasons)
    }

    private func list(_ reasons: [[UInt8]: String]) -> String {
        let lines = reasons.prefix(100).map {
            "\n  " + Output.printable("\(String(decoding: $0, as: UTF8.self)): \($1)")
        }
        return lines.sorted().joined() + (reasons.count > 100 ? "\n  and \(reasons.count - 100) more" : "")
    }

    private func warn(_ text: String) { Progress.say("Warning: " + Output.printable(text)) }
}
