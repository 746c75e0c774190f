import ArgumentParser
import AsyncIO
import BackupTools
import HostProcess
import Logging
import NodeCalls
import NodeSettings
import NodeStorage
import ServiceLifecycle
import Telemetry
import UnixSignals

/// `laureld` itself: a node that serves.
struct Serve: ParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "serve", abstract: "Serve clients. The default subcommand.")

    @OptionGroup var options: ServeOptions

    func run() throws {
        var settings = try options.settings()
        settings.adaptMemory()
        settings.adaptConnections()
        try runBlocking { [settings] in try await serve(settings) }
    }

    private func serve(_ settings: Settings) async throws {
        let console = Console(isPatient: false)
        let telemetry = NodeTelemetry(settings)
        var logger = telemetry.logger
        logger.logLevel = settings.logLevel
        logger[metadataKey: "node"] = "\(settings.nodeName)"
        CrashReport.install(label: logger.label, node: "\(settings.nodeName)")
        // Found before anything is created.
        let obstacles = ListeningAddress.obstacles(to: settings.listeningAddresses)
        guard obstacles.isEmpty else { throw StartError(obstacles.joined(separator: "\n")) }
        let transport = try Transport(settings, logger)
        if ReserveFile.makeRoomForStart(in: settings.dataDirectory) {
            logger.warning("the disk is full, so the node uses part of its reserve to start")
        }
        let restored = try await StartupRestore(settings, say: console.say).run()
        let context = StartContext(
            settings: restored, directory: try DataDirectory(restored), console: console, logger: logger)
        await ClockGuard.install(context)
        for remark in settings.remarks { console.say(remark) }
        let cautions =
            restored.cautions + telemetry.remarks.map { ($0, "Correct or remove the variable.") }
            + Laureld.timeZones.remarks.map { ($0, "Check the package tzdata, and restart the node.") }
        for (message, advice) in cautions { logger.raise(.warning(.configuration, message, advice: advice)) }
        console.say("Time zone rules: tzdata \(Laureld.timeZones.version)")
        let deadline = StopDeadline(seconds: settings.shutdownSeconds)
        try await Closer.closing { closer in
            let node = try await OpenNode(context, transport, closing: &closer)
            var group = ServiceGroupConfiguration(
                services: try await node.services(within: deadline, telemetry),
                gracefulShutdownSignals: [.sigterm, .sigint],
                logger: logger)
            // Cancelled services have to end within the rest of the time.
            group.maximumGracefulShutdownDuration = .milliseconds(settings.shutdownSeconds * 800)
            closer.leaveToNode()
            try await ServiceGroup(configuration: group).run()
        }
        console.say("Laurel has stopped.")
    }
}
