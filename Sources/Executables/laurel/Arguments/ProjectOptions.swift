import ArgumentParser
import Foundation
import HostProcess

/// The options of commands that use the HTTP API, as a game's server does.
struct ProjectOptions: ParsableArguments {
    @Option(help: "The node's HTTP API. Default LAUREL_HTTP, or http://127.0.0.1:8080.")
    var http: String?
    @OptionGroup var key: KeyOption

    func client() throws -> AdminClient {
        try AdminClient(
            address: Self.address(http).url(isSecure: false),
            authorities: ProcessInfo.processInfo.environment["LAUREL_CA_FILE"], root: "/v1/", token: key.text())
    }

    /// - Parameter given: the value of `--http`
    static func address(_ given: String?) throws -> AdminAddress {
        let text = given ?? ProcessInfo.processInfo.environment["LAUREL_HTTP"] ?? "127.0.0.1:8080"
        guard let address = AdminAddress(text.trimmingCharacters(in: .whitespaces)), address.port != 0 else {
            throw Failure(.usage, "'\(text)' is not an address such as http://127.0.0.1:8080.")
        }
        return address
    }
}

/// Where a command finds the key of a project.
struct KeyOption: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "File with a key of the project, as @FILE. Default LAUREL_KEY (the key, or @FILE), or admin.key in ./laurel-data or /var/lib/laurel.",
            valueName: "@file"))
    var key: String?

    func text() throws -> String {
        let advice = "use --key @FILE, or set LAUREL_KEY to a key with the scope admin"
        return try AdminOptions.credential("key", key, variables: ["LAUREL_KEY"], file: "admin.key", advice)
    }
}
