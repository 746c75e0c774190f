import ArgumentParser
import Foundation

extension Cluster {
    struct Rotate: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Replace a cluster's secrets while it serves.",
            discussion: """
                It changes the files of laurel cluster init three times, and runs deploy after each. \
                If it is interrupted, run it again.
                """)
        @Argument(help: ArgumentHelp("Default: all, or those of an interrupted run.", valueName: "secret"))
        var secrets: [Rotation.Secret] = []
        @Option(help: "The files of laurel cluster init.")
        var directory = "cluster-config"
        @Option(
            help: ArgumentHelp(
                "Run this instead of deploy. It must reload all NATS servers, and then restart the nodes one at a time.",
                valueName: "command"))
        var deployWith: String?
        @Option(help: ArgumentHelp("How long players' tokens from the old pepper stay valid.", valueName: "n"))
        var overlapSeconds: UInt32 = 3600

        func run() async throws {
            let files = try ClusterDirectory(directory)
            guard var plan = try files.plan() else {
                throw Failure(.usage, "\(directory) has no cluster.json. Give the --directory of laurel cluster init.")
            }
            guard !plan.inPlace || deployWith != nil else {
                throw Failure(.usage, "This cluster runs in place, so it has no deploy script. Give --deploy-with.")
            }
            try plan.check()
            let chosen = try choice(continuing: plan.rotation)
            if plan.rotation == nil { try plan.beginRotation(of: chosen) }
            while let rotation = plan.rotation {
                try files.write(plan)
                say("Step \(rotation.step.rawValue) of \(Rotation.Step.allCases.count): \(rotation.step.text)")
                try deploy(files)
                if rotation.step == .use, chosen.contains(.pepper) { try await awaitOldTokens() }
                // `init` may have changed it meanwhile.
                guard let current = try files.plan(), current.rotation == rotation else {
                    throw Failure(.conflict, "Another laurel cluster rotate has gone on with this rotation.")
                }
                plan = current
                plan.advanceRotation()
            }
            try files.write(plan)
            report(chosen)
        }

        private func choice(continuing rotation: Rotation?) throws -> [Rotation.Secret] {
            let named = Rotation.Secret.allCases.filter { secrets.isEmpty || secrets.contains($0) }
            guard let begun = rotation?.secrets else { return named }
            guard secrets.isEmpty || named == begun else {
                throw Failure(
                    .conflict, "A rotation is unfinished. First run: laurel cluster rotate \(Self.names(begun))")
            }
            return begun
        }

        private func deploy(_ files: ClusterDirectory) throws {
            guard case .succeeded = Subprocess.run(deployWith.map { ["sh", "-c", $0] } ?? [files.deployScript]) else {
                throw Failure(
                    .refused,
                    "The step wasn't deployed. Fix the problem above, and run laurel cluster rotate again, which deploys it."
                )
            }
        }

        private func awaitOldTokens() async throws {
            guard overlapSeconds > 0 else { return }
            say(
                "Waiting \(overlapSeconds) s for players' tokens from the old pepper to expire. To refuse them now, "
                    + "interrupt this command, and run it with --overlap-seconds 0.")
            try await Task.sleep(for: .seconds(overlapSeconds))
        }

        private func report(_ rotated: [Rotation.Secret]) {
            say("Rotated: \(Self.names(rotated)). Renew your private copy of \(directory).")
            if rotated.contains(.pepper) {
                say(
                    "The projects' device keys still follow from the old pepper. Rotate them with laurel players device-keys rotate."
                )
            }
            if rotated.contains(.keysSeed) {
                say(
                    "Each host has a new admin.key and operator.key. The old admin key stays valid, since your servers may "
                        + "use it: find it in laurel keys list --project default, and revoke it.")
            }
        }

        /// Flushed, because the script writes to the same output.
        private func say(_ line: String) {
            Output.say(line)
            fflush(nil)
        }

        private static func names(_ secrets: [Rotation.Secret]) -> String {
            secrets.map(\.rawValue).joined(separator: " ")
        }
    }
}
