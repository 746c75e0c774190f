import ArgumentParser
import Formats

struct Dashboard: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        abstract: "Print a link to the dashboard that signs you in.",
        discussion: "It works once, and expires after a minute. Anyone who opens it has the rights of your token.")
    @OptionGroup var options: AdminOptions

    func run() async throws {
        let client = try options.client()
        let link = client.address + (try await client.signInPath())
        try options.show(["url": .string(link)], text: link)
    }
}
