import ArgumentParser
import Foundation
import HostProcess

/// The options of commands that use the HTTP API, as a game's server does.
struct ProjectOptions: ParsableArguments {
    @Option(help: "The node's HTTP API. Default LAUREL_HTTP, or http://127.0.0.1:8080.")
    var http: String?
    @OptionGroup var key: KeyOption
    @Option(
        name: .customLong("project"),
        help: ArgumentHelp("Use your laurel login in this project, not a key. Default LAUREL_PROJECT.", valueName: "id")
    )
    var projectID: String?

    func validate() throws {
        if projectID != nil, key.key != nil { throw ValidationError("Use either --project or --key.") }
    }

    func client() throws -> AdminClient {
        let environment = ProcessInfo.processInfo.environment.filter { !$0.value.isEmpty }
        let hasKey = key.key ?? environment["LAUREL_KEY"] != nil
        if let project = projectID ?? (hasKey ? nil : environment["LAUREL_PROJECT"]) {
            // LAUREL_HTTP may be left over from another service, which must not get the access token.
            let admin = try AdminOptions.parse([]).client(asMember: true)
            let address = try http.map { try Self.address($0).url(isSecure: admin.address.hasPrefix("https:")) }
            return admin.entering(project, at: address)
        }
        if !hasKey, http ?? environment["LAUREL_HTTP"] == nil, (try? key.text()) == nil, try StoredLogin.load() != nil {
            throw Failure(.usage, "Choose a project with --project or LAUREL_PROJECT. See laurel projects list.")
        }
        return try AdminClient(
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
