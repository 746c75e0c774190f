import ArgumentParser
import Formats

extension Keys {
    struct Publishable: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            abstract: "Create a key that can ship in a game, and print it.",
            discussion:
                "It only signs players in and reads rankings. For more options, use create --scopes publishable.")

        @Option(help: "The id of the project.") var project = "default"
        @Option(help: "A name for people.") var name = "game"
        @Option(
            name: .customLong("origin"),
            help: "A web origin to add to cors_origins, such as http://localhost:8000. Can be repeated.")
        var origins: [String] = []
        @OptionGroup var options: AdminOptions

        func run() async throws {
            try await options.run { client in
                try await allowOrigins(client)
                let body: JSONValue = ["name": .string(name), "scopes": .strings(["publishable"])]
                let fresh: Answer<Created> = try await client.send(
                    .post, "projects/\(escaped(project))/keys", body: body)
                if options.json { try Output.json(fresh.document) } else { Output.say(fresh.content.key) }
            }
        }

        private struct Created: Decodable, Sendable {
            var key: String
        }

        private func allowOrigins(_ client: AdminClient) async throws {
            if origins.isEmpty { return }
            let path = "projects/\(escaped(project))/settings"
            let present: Answer<ProjectSettings> = try await client.send(.get, path)
            var allowed = present.content.settings["cors_origins"]?.elements ?? []
            for origin in origins.map(JSONValue.string) where !allowed.contains(origin) { allowed.append(origin) }
            if allowed.contains(.string("*")) { allowed = [.string("*")] }
            let patch: JSONValue = ["cors_origins": .array(allowed)]
            let _: Answer<ProjectSettings> = try await client.send(
                .patch, path, body: patch, version: present.content.version)
        }
    }
}
