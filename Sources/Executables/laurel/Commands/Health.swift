import ArgumentParser
import Foundation
import HostProcess

struct Health: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Ask whether a node serves leaderboards. Exit code 0 if it does, 1 if not.",
        discussion: "It needs no key and accepts any certificate, so it can be the health check of a container.")
    @Option(help: "The node's HTTP API. Default LAUREL_HTTP, or http://127.0.0.1:8080.")
    var http: String?
    @Option(help: ArgumentHelp("Keep asking for up to this long.", valueName: "seconds"))
    var wait: UInt16 = 0

    func run() async throws {
        let certificate = ProcessInfo.processInfo.environment["LAUREL_TLS_CERTIFICATE"] ?? "off"
        let address = try ProjectOptions.address(http).url(isSecure: certificate != "off")
        let deadline = ContinuousClock.now + .seconds(wait)
        let client = AdminClient(address: address, authorities: nil, root: "/", token: "")
        while true {
            do {
                try await client.checkReadiness()
                return Output.say("\(address) is ready.")
            } catch let failure as Failure {
                // Docker defines only the exit codes 0 and 1.
                guard ContinuousClock.now < deadline else { throw Failure(.refused, failure.description) }
            }
            try await Task.sleep(for: .milliseconds(200))
        }
    }
}
