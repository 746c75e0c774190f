import ArgumentParser
import Formats

struct Dashboard: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Print a link to the dashboard that signs you in.",
        discussion: "It is good once, within a minute. Anyone who opens it has the rights of your token.")
    @OptionGroup var options: AdminOptions

    func run() async throws {
        try await options.run { client in
            let link = client.address + (try await client.signInPath())
            try options.json ? Output.json(["url": .string(link)]) : Output.say(link)
        }
    }
}
